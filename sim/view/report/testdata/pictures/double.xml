<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="17" failures="0" errors="0">
  <testsuite name="double" tests="17" failures="0" errors="0" skipped="0" time="600.000">
    <properties>
      <property name="scenario" value="double"></property>
      <property name="seed" value="1"></property>
      <property name="trace-sha256" value="88bb"></property>
      <property name="reproduce" value="sim run primary-crash --seed 7"></property>
      <property name="outcome" value="Two copies of db-1 ran at once for 61 s."></property>
      <property name="result" value="REPRODUCED"></property>
    </properties>
    <testcase classname="double.invariants" name="one-process-per-identity" time="140.000">
      <system-out>broken, as the scenario declares:&#xA;at 140 s: container db of pod default/db-1 started on node node-b (UID 2) while one of the same name was running on node node-a (UID 1)&#xA;There shall be one.&#xA;</system-out>
    </testcase>
    <testcase classname="double.invariants" name="process-of-bound-pod" time="600.000"></testcase>
    <testcase classname="double.invariants" name="ordered-creation" time="600.000"></testcase>
    <testcase classname="double.invariants" name="ordered-scale-down" time="600.000"></testcase>
    <testcase classname="double.invariants" name="ordered-update" time="600.000"></testcase>
    <testcase classname="double.invariants" name="exclusive-volume" time="600.000"></testcase>
    <testcase classname="double.invariants" name="claim-keeps-volume" time="600.000"></testcase>
    <testcase classname="double.invariants" name="pod-keeps-claims" time="600.000"></testcase>
    <testcase classname="double.invariants" name="identity-in-dns" time="600.000"></testcase>
    <testcase classname="double.invariants" name="budget-respected" time="600.000"></testcase>
    <testcase classname="double.invariants" name="one-leader-per-term" time="600.000"></testcase>
    <testcase classname="double.invariants" name="log-matching" time="600.000"></testcase>
    <testcase classname="double.invariants" name="leader-completeness" time="600.000"></testcase>
    <testcase classname="double.invariants" name="commit-never-falls" time="600.000"></testcase>
    <testcase classname="double.invariants" name="state-machines-agree" time="600.000"></testcase>
    <testcase classname="double.invariants" name="one-owner-per-key" time="600.000"></testcase>
    <testcase classname="double.invariants" name="every-key-has-a-shard" time="600.000"></testcase>
    <system-out>Two copies of db-1 ran at once for 61 s.&#xA;Downtime: none   Writes lost: not measured   Intervention: none   Other harm: a pod ran twice&#xA;&#xA;double&#xA;  140.0 s  A second db-1 starts on node-b while the first still runs on node-a.&#xA;  201.0 s  Only one db-1 is left, after 61 s.&#xA;  210.0 s  A second db-1 starts on node-b while the first still runs on node-a.&#xA;  220.0 s  Only one db-1 is left, after 10 s.&#xA;  300.0 s  A second db-2 starts on node-c while the first still runs on node-a.&#xA;</system-out>
  </testsuite>
</testsuites>
