<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="22" failures="5" errors="0">
  <testsuite name="x" tests="22" failures="5" errors="0" skipped="0" time="31.500">
    <properties>
      <property name="scenario" value="x"></property>
      <property name="seed" value="1"></property>
      <property name="trace-sha256" value="77aa"></property>
      <property name="reproduce" value="sim run x.yaml --seed 1 --variant bug"></property>
      <property name="outcome" value="Until the interruption: 1 confirmed write was lost. mysql is still not writable after 13 s."></property>
      <property name="result" value="STOPPED"></property>
      <property name="runs" value="10"></property>
      <property name="distinct-traces" value="2"></property>
    </properties>
    <testcase classname="x.expectations" name="one failover" time="31.500">
      <failure message="failovers.size() is 2">decided at 31.500 s&#xA;failovers.size() is 2&#xA;reproduce: sim run x.yaml --seed 1 --variant bug&#xA;</failure>
    </testcase>
    <testcase classname="x.expectations" name="always ready" time="31.500"></testcase>
    <testcase classname="x.invariants" name="one-process-per-identity" time="31.500"></testcase>
    <testcase classname="x.invariants" name="process-of-bound-pod" time="31.500"></testcase>
    <testcase classname="x.invariants" name="ordered-creation" time="31.500"></testcase>
    <testcase classname="x.invariants" name="ordered-scale-down" time="31.500"></testcase>
    <testcase classname="x.invariants" name="ordered-update" time="31.500"></testcase>
    <testcase classname="x.invariants" name="exclusive-volume" time="31.500"></testcase>
    <testcase classname="x.invariants" name="claim-keeps-volume" time="31.500"></testcase>
    <testcase classname="x.invariants" name="pod-keeps-claims" time="31.500"></testcase>
    <testcase classname="x.invariants" name="identity-in-dns" time="31.500"></testcase>
    <testcase classname="x.invariants" name="budget-respected" time="31.500"></testcase>
    <testcase classname="x.invariants" name="one-leader-per-term" time="20.000">
      <failure message="mysql-0 and mysql-1 both lead in term 4">at 20 s: mysql-0 and mysql-1 both lead in term 4&#xA;at 21 s: mysql-0 and mysql-1 both lead in term 4&#xA;at 22 s: mysql-0 and mysql-1 both lead in term 4&#xA;reproduce: sim run x.yaml --seed 1 --variant bug&#xA;</failure>
    </testcase>
    <testcase classname="x.invariants" name="log-matching" time="31.500"></testcase>
    <testcase classname="x.invariants" name="leader-completeness" time="31.500"></testcase>
    <testcase classname="x.invariants" name="commit-never-falls" time="31.500"></testcase>
    <testcase classname="x.invariants" name="state-machines-agree" time="31.500"></testcase>
    <testcase classname="x.invariants" name="one-owner-per-key" time="31.500"></testcase>
    <testcase classname="x.invariants" name="every-key-has-a-shard" time="31.500"></testcase>
    <testcase classname="x.invariants" name="no-acknowledged-write-lost" time="31.500">
      <failure message="client writer&#39;s write k=7 was acknowledged at 19.000 s, but is missing at the end">at 31.500 s: client writer&#39;s write k=7 was acknowledged at 19.000 s, but is missing at the end&#xA;reproduce: sim run x.yaml --seed 1 --variant bug&#xA;</failure>
    </testcase>
    <testcase classname="x.run" name="it was completed" time="31.500">
      <failure message="interrupted">at 31.500 s of 60 s&#xA;reproduce: sim run x.yaml --seed 1 --variant bug&#xA;</failure>
    </testcase>
    <testcase classname="x.run" name="it repeats" time="31.500">
      <failure message="not repeatable">10 runs with one seed gave 2 distinct traces&#xA;reproduce: sim run x.yaml --seed 1 --variant bug&#xA;</failure>
    </testcase>
    <system-out>Until the interruption: 1 confirmed write was lost. mysql is still not writable after 13 s.&#xA;Downtime: 13 s and counting   Writes lost: 1   Intervention: not fixed yet&#xA;&#xA;x: Two &lt;primaries&gt; &amp; more&#xA;  19.0 s  Writes to mysql start to fail.&#xA;</system-out>
  </testsuite>
</testsuites>
