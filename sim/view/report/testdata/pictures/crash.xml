<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="19" failures="0" errors="0">
  <testsuite name="primary-crash" tests="19" failures="0" errors="0" skipped="0" time="120.000">
    <properties>
      <property name="scenario" value="primary-crash"></property>
      <property name="seed" value="7"></property>
      <property name="trace-sha256" value="5f0c"></property>
      <property name="reproduce" value="sim run primary-crash --seed 7"></property>
      <property name="outcome" value="mysql was not writable for 3 s."></property>
      <property name="result" value="PASS"></property>
    </properties>
    <testcase classname="primary-crash.expectations" name="all three are ready at the end" time="120.000"></testcase>
    <testcase classname="primary-crash.expectations" name="no acknowledged write was lost" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="one-process-per-identity" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="process-of-bound-pod" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="ordered-creation" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="ordered-scale-down" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="ordered-update" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="exclusive-volume" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="claim-keeps-volume" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="pod-keeps-claims" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="identity-in-dns" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="budget-respected" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="one-leader-per-term" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="log-matching" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="leader-completeness" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="commit-never-falls" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="state-machines-agree" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="one-owner-per-key" time="120.000"></testcase>
    <testcase classname="primary-crash.invariants" name="every-key-has-a-shard" time="120.000"></testcase>
    <system-out>mysql was not writable for 3 s.&#xA;Downtime: 3 s   Writes lost: not measured   Intervention: none&#xA;&#xA;primary-crash: The primary of a replicated database is killed, and another takes over&#xA;  82.1 s  Writes to mysql start to fail.&#xA;  85.1 s  Writes to mysql succeed again after 3 s.&#xA;</system-out>
  </testsuite>
</testsuites>
