# The rules of Kubernetes that the simulator follows, each in our own words.
#
# A source is a file and function in k8s.io/kubernetes v1.37.2, unless it names another project; staging/… is the module k8s.io/… v0.37.2.
# A rule has tests, which fail if the model breaks it, or says why it is notModelled. A test is DIRECTORY:TestName, DIRECTORY:TestName/subtest
# or a golden file. TestRules checks that they exist, and has the number of rules in each section.

- number: "0"
  name: feature-gates
  title: Feature gates
  rules:
    - number: "0.1"
      says: "MaxUnavailableStatefulSet, on since 1.37: a rolling update may take down several pods at once; without the gate, one."
      source: pkg/features/kube_features.go
      tests: ["controller/statefulset:TestGateMaxUnavailable"]
    - number: "0.2"
      says: "StatefulSetSemanticRevisionComparison, on: a template that differs only in its serialisation creates no new revision."
      source: pkg/features/kube_features.go
      tests: ["controller/statefulset:TestGateSemanticRevisionComparison"]
    - number: "0.3"
      says: "StaleControllerConsistencyStatefulSet, on since 1.36: no sync until the cache contains the controller's own writes of pods, claims and status."
      source: pkg/controller/statefulset/stateful_set.go:sync
      tests: ["controller/statefulset/reconcile:TestWaitsForItsOwnWrites", "controller/statefulset/reconcile:TestStaleCacheWithoutTheGate"]
    - number: "0.4"
      says: "StatefulSetRecreateStrategy, alpha and off: the strategy Recreate fails with an event UnknownStrategy."
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet
      tests: ["controller/statefulset:TestGateRecreate", "controller/statefulset:TestRecreateTakesCondemnedPodsToo"]
    - number: "0.5"
      says: "NodeControllerLeaseCircuitBreaker, on since 1.37: a node's lease is read live before the node becomes Unknown."
      source: pkg/controller/nodelifecycle/node_lifecycle_controller.go:monitorNodeHealth
      tests: ["controller/nodelifecycle:TestStaleLease"]
    - number: "0.6"
      says: "KubeletCrashLoopBackOffMax, on: the kubelet's configuration sets the maximum back-off, which is 300 s by default."
      source: pkg/kubelet/kubelet.go:newCrashLoopBackOff
      tests: ["controller/kubelet:TestCrashLoopBackOff"]
    - number: "0.7"
      says: "ReduceDefaultCrashLoopBackOffDecay, off: with it the back-off grows from 1 s to 60 s."
      source: pkg/kubelet/kubelet.go:newCrashLoopBackOff
      tests: ["controller/kubelet:TestCrashLoopBackOff"]
    - number: "0.8"
      says: "ContainerRestartRules: a container can have its own restart rules."
      source: pkg/kubelet/container/helpers.go:ShouldContainerBeRestarted
      notModelled: this affects a StatefulSet only if its template has such rules, which the model rejects
    - number: "0.9"
      says: RecoverVolumeExpansionFailure, SeparateTaintEvictionController and SELinuxMountReadWriteOncePod are always on.
      source: pkg/features/kube_features.go
      tests: ["controller/store:TestClaimsGrowOnceTheyAreBound", "controller/tainteviction:TestTranscript"]

- number: "1"
  name: set-defaults
  title: Defaults and validation of a set
  rules:
    - number: "1.1"
      says: "Defaults: 1 replica, OrderedReady, RollingUpdate with partition 0 and (gate MaxUnavailableStatefulSet) maxUnavailable 1, Retain for both retention policies, 10 revisions, ordinals from 0."
      source: pkg/apis/apps/v1/defaults.go:SetDefaults_StatefulSet
      tests: ["controller/store:TestDefaultStatefulSet", "controller/store:TestMaxUnavailableIsBehindAGate"]
    - number: "1.2"
      says: rollingUpdate gets defaults only if the strategy's type is not set either.
      source: pkg/apis/apps/v1/defaults.go:SetDefaults_StatefulSet
      tests: ["controller/store:TestDefaultKeepsAnOpenRollingUpdate"]
    - number: "1.3"
      says: Selector, serviceName, podManagementPolicy and volumeClaimTemplates are immutable, and each version words the error differently; the template's restartPolicy must be Always.
      source: pkg/apis/apps/validation/validation.go:ValidateStatefulSetUpdate
      tests: ["controller/store:TestMessagesOfStatefulSetUpdates", "controller/store:TestImmutableFieldsByVersion", "controller/store:TestMessagesOfStatefulSets"]
    - number: "1.4"
      says: The counts of a status are not negative, none exceeds replicas, availableReplicas does not exceed readyReplicas, and collisionCount never falls.
      source: pkg/apis/apps/validation/validation.go:ValidateStatefulSetStatus
      tests: ["controller/store:TestMessagesOfStatefulSetStatus"]

- number: "2"
  name: sync-triggers
  title: When a sync runs
  rules:
    - number: "2.1"
      says: A change of the set, of its pods or of a pod that it could adopt triggers a sync; a change of a claim does not.
      source: pkg/controller/statefulset/stateful_set.go:addPod, updatePod, deletePod
      tests: ["controller/statefulset/reconcile:TestWaitsForItsOwnWrites", "controller/statefulset/reconcile:TestAdoptsAndReleases", "controller/statefulset/reconcile:TestWhatWakesASet"]
    - number: "2.2"
      says: With minReadySeconds, the next sync is when the first ready pod becomes available; before 1.36, it is minReadySeconds after a sync that found an unavailable pod.
      source: pkg/controller/statefulset/stateful_set.go:syncStatefulSet
      tests: ["controller/statefulset/reconcile:TestAsksToBeCalledWhenAPodBecomesAvailable", "controller/statefulset:TestVectors", "controller/statefulset:TestLooksAgainForAvailability"]
    - number: "2.3"
      says: A failed sync is retried after 5 ms, then after twice as long each time, up to 1000 s.
      source: staging/client-go/util/workqueue/default_rate_limiters.go
      tests: ["sim/internal/world:TestRetriesBackOff"]
    - number: "2.4"
      says: A sync adopts revisions, then claims pods, then updates the set.
      source: pkg/controller/statefulset/stateful_set.go:sync
      tests: ["controller/statefulset:TestAdoptsRevisionsBeforePods"]
    - number: "2.5"
      says: A pod that no longer matches is released; a matching orphan is adopted unless it is terminating. Neither happens while the set is being deleted.
      source: pkg/controller/controller_ref_manager.go:ClaimObject
      tests: ["controller/statefulset/reconcile:TestAdoptsAndReleases", "controller/statefulset/reconcile:TestDoesNotAdoptForASetThatIsGoing"]
    - number: "2.6"
      says: A released pod keeps its name, so every later sync fails.
      source: pkg/controller/statefulset/stateful_pod_control.go:CreateStatefulPod
      tests: ["controller/statefulset:TestOddityReleasedPodOccupiesItsName"]
    - number: "2.7"
      says: Between syncs the controller sees its own writes.
      source: pkg/controller/util/consistency
      tests: ["controller/statefulset/reconcile:TestLaggingCache"]
    - number: "2.8"
      says: A failed pod is deleted and created again at once, without a back-off. Only the 20 calls a second of the controller's client limit that.
      source: pkg/controller/statefulset/stateful_set_control.go:processReplica, pkg/controller/apis/config/v1alpha1/defaults.go
      tests: ["sim/internal/world:TestRefusedPodsAreReplacedAtOnce"]

- number: "3"
  name: sync-order
  title: What one sync does, in order
  rules:
    - number: "3.1"
      says: "The order is: revisions, replicas, owners of condemned claims, condemned pods, update, status, history."
      source: pkg/controller/statefulset/stateful_set_control.go:performUpdate
      tests: ["controller/statefulset:TestVectors"]
    - number: "3.2"
      says: The desired ordinals begin at start, and there are as many as replicas. All others are condemned, including those below start.
      source: pkg/controller/statefulset/stateful_set_utils.go:podInOrdinalRange
      tests: ["controller/statefulset:TestVectors", "controller/statefulset:TestParentAndOrdinal"]
    - number: "3.3"
      says: A pod is available when it has been Ready for minReadySeconds, whatever its phase.
      source: staging/api pkg/api/v1/pod/util.go:IsPodAvailable
      tests: ["controller/statefulset:TestMinReadySecondsHoldsUpTheNextPod", "controller/statefulset:TestVectors"]
    - number: "3.4"
      says: "For each replica: a finished pod is deleted, a missing one created, and missing claims are added; OrderedReady waits; identity, storage and owners are repaired."
      source: pkg/controller/statefulset/stateful_set_control.go:processReplica
      tests: ["controller/statefulset:TestVectors"]
    - number: "3.5"
      says: OrderedReady goes up from the lowest ordinal, with one creation or one deletion per sync, and does nothing beyond a pod that is not healthy.
      source: pkg/controller/statefulset/stateful_set_control.go:runForAll
      tests: ["controller/statefulset:TestOrderedReadyKeepsTheOrder", "sim/view/report/testdata/transcripts/statefulset-basics.txt"]
    - number: "3.6"
      says: Parallel processes replicas in batches of 1, 2, 4 and so on up to 500; a batch in which one fails is completed and is the last.
      source: pkg/controller/statefulset/stateful_set_control.go:slowStartBatch
      tests: ["controller/statefulset:TestBatchEnd", "controller/statefulset:TestAFailureEndsTheBatches"]
    - number: "3.7"
      says: Condemned pods are processed from the highest ordinal down, the owners of their claims first.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet
      tests: ["controller/statefulset:TestVectors"]
    - number: "3.8"
      says: An ordered scale-down deletes the highest pod if it is healthy or the only unhealthy one, and then stops.
      source: pkg/controller/statefulset/stateful_set_control.go:processCondemned
      tests: ["controller/statefulset:TestTwoUnhealthyPodsBlockScaleDown", "controller/statefulset:TestVectors"]
    - number: "3.9"
      says: Two unhealthy condemned pods block each other permanently.
      source: pkg/controller/statefulset/stateful_set_control.go:processCondemned
      tests: ["controller/statefulset:TestTwoUnhealthyPodsBlockScaleDown"]
    - number: "3.10"
      says: Parallel deletes all condemned pods in one sync.
      source: pkg/controller/statefulset/stateful_set_control.go:processCondemned
      tests: ["controller/statefulset:TestVectors"]
    - number: "3.11"
      says: For a set that is being deleted, only the status is updated.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet
      tests: ["controller/statefulset:TestVectors"]
    - number: "3.12"
      says: Pods are updated only if no earlier step ended the sync.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet
      tests: ["controller/statefulset:TestVectors"]

- number: "4"
  name: pod-replacement
  title: Failure and replacement
  rules:
    - number: "4.1"
      says: Failed and Succeeded pods are deleted at once and recreated under the same name.
      source: pkg/registry/core/pod/strategy.go:CheckGracefulDelete
      tests: ["controller/store:TestGracefulDeletionOfPods", "controller/statefulset:TestVectors"]
    - number: "4.2"
      says: Any other pod gets its grace period; a negative one counts as a second. Its name stays taken until the kubelet confirms the deletion.
      source: pkg/registry/core/pod/strategy.go:CheckGracefulDelete
      tests: ["controller/store:TestGracefulDeletionOfPods"]
    - number: "4.3"
      says: The controller deletes whichever pod has the name, without a grace period or a UID.
      source: pkg/controller/statefulset/stateful_pod_control.go:DeletePod
      tests: ["controller/statefulset/reconcile:TestDeletesByNameAlone"]
    - number: "4.4"
      says: "No other pod is replaced: the controller waits for pods on a dead node, and for pods that crash or cannot pull their image."
      source: pkg/controller/statefulset/stateful_set_control.go:processReplica
      tests: ["controller/statefulset:TestNothingIsReplacedThatHasNotEnded", "sim/internal/world:TestStuckTerminating", "controller/statefulset:TestVectors"]

- number: "5"
  name: pod-revision
  title: Which revision a pod gets
  rules:
    - number: "5.1"
      says: Ordinals below start plus partition get the current revision, the others the update revision.
      source: pkg/controller/statefulset/stateful_set_utils.go:newVersionedStatefulSetPod
      tests: ["controller/statefulset:TestVectors", "sim/view/report/testdata/transcripts/statefulset-basics.txt"]
    - number: "5.2"
      says: Under OnDelete, every pod gets the update revision.
      source: pkg/controller/statefulset/stateful_set_utils.go:newVersionedStatefulSetPod
      tests: ["controller/statefulset:TestVectors"]
    - number: "5.3"
      says: If rollingUpdate is nil, the first status.currentReplicas ordinals get the current revision.
      source: pkg/controller/statefulset/stateful_set_utils.go:newVersionedStatefulSetPod
      tests: ["controller/statefulset:TestOddityMadeAndDeletedInOneSync", "controller/statefulset:TestVectors"]
    - number: "5.4"
      says: The partition counts from the start ordinal.
      source: pkg/controller/statefulset/stateful_set_utils.go:newVersionedStatefulSetPod
      tests: ["controller/statefulset:TestVectors"]
    - number: "5.5"
      says: The template comes from the revision, the claims from the set as it is now.
      source: pkg/controller/statefulset/stateful_set_utils.go:newStatefulSetPod
      tests: ["controller/statefulset:TestVectors"]

- number: "6"
  name: update-pass
  title: The update pass
  rules:
    - number: "6.1"
      says: maxUnavailable is a number, or a percentage of the replicas rounded down, and at least 1.
      source: pkg/controller/statefulset/stateful_set_utils.go:getStatefulSetMaxUnavailable
      tests: ["controller/statefulset:TestMaxUnavailable", "controller/statefulset:TestMaxUnavailableThatMakesNoSense"]
    - number: "6.2"
      says: Every unavailable replica counts against it, including those below the partition.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSetAfterInvariantEstablished
      tests: ["controller/statefulset:TestVectors"]
    - number: "6.3"
      says: OrderedReady deletes as many old pods as maxUnavailable still allows, from the highest ordinal down.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSetAfterInvariantEstablished
      tests: ["controller/statefulset:TestGateMaxUnavailable", "controller/statefulset:TestVectors"]
    - number: "6.4"
      says: Parallel deletes every old pod that is unavailable, and then others as far as maxUnavailable allows; before 1.37 it followed the same rule as OrderedReady.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSetAfterInvariantEstablished
      tests: ["controller/statefulset:TestOddityBrokenRolloutIsNotHealedByReverting", "controller/statefulset:TestVectors", "controller/statefulset:TestBrokenPodsUnderParallel"]
    - number: "6.5"
      says: Each deletion lowers currentReplicas.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSetAfterInvariantEstablished
      tests: ["controller/statefulset:TestOddityCurrentReplicasBelowZero"]
    - number: "6.6"
      says: An ordered rollout to a broken revision stays stuck after a revert; Parallel recovers by itself.
      source: pkg/controller/statefulset/stateful_set_control.go:processReplica
      tests: ["controller/statefulset:TestOddityBrokenRolloutIsNotHealedByReverting"]
    - number: "6.7"
      says: Without the gate, one old pod is deleted, if all pods above it are available.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet
      tests: ["controller/statefulset:TestGateMaxUnavailable", "controller/statefulset:TestUpdateWithoutMaxUnavailableWaitsForPodsAbove"]
    - number: "6.8"
      says: OnDelete has no update pass.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet
      tests: ["controller/statefulset:TestVectors", "sim/view/report/testdata/transcripts/statefulset-basics.txt"]
    - number: "6.9"
      says: A partition above all ordinals updates no pod, but the update revision still changes.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSetAfterInvariantEstablished
      tests: ["controller/statefulset:TestVectors", "sim/view/report/testdata/transcripts/statefulset-basics.txt"]
    - number: "6.10"
      says: Parallel may create and delete a pod in one sync, and may delete one twice.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSetAfterInvariantEstablished
      tests: ["controller/statefulset:TestOddityMadeAndDeletedInOneSync", "controller/statefulset:TestOddityDeletedTwice"]

- number: "7"
  name: identity
  title: Identity
  rules:
    - number: "7.1"
      says: A pod is named set-ordinal, and has labels with its name, its index and the full name of its revision.
      source: pkg/controller/statefulset/stateful_set_utils.go:initIdentity
      tests: ["controller/statefulset/reconcile:TestStartsPodsInOrderWithTheirClaims", "controller/statefulset:TestVectors"]
    - number: "7.2"
      says: Hostname and subdomain are set when the pod is created; the set is its controller.
      source: pkg/controller/statefulset/stateful_set_utils.go:newStatefulSetPod
      tests: ["controller/statefulset/reconcile:TestStartsPodsInOrderWithTheirClaims"]
    - number: "7.3"
      says: Only the name, the namespace and the label with the pod's name are checked for repair; a missing revision label is never repaired.
      source: pkg/controller/statefulset/stateful_set_utils.go:identityMatches
      tests: ["controller/statefulset:TestVectors"]
    - number: "7.4"
      says: Admission lets a pod stay for 300 s on a node that is not ready or unreachable.
      source: plugin/pkg/admission/defaulttolerationseconds/admission.go
      tests: ["controller/store:TestAdmission"]

- number: "8"
  name: revisions
  title: Revisions
  rules:
    - number: "8.1"
      says: A revision contains only the template, and is named after a hash of the template and the collision count.
      source: pkg/controller/history/controller_history.go:HashControllerRevision
      tests: ["controller/statefulset:TestVectors", "controller/statefulset:TestContentOfARevision"]
    - number: "8.2"
      says: If an older revision has the same template, it gets the next number; a new template gets a new revision.
      source: pkg/controller/statefulset/stateful_set_control.go:getStatefulSetRevisions
      tests: ["controller/statefulset/reconcile:TestRollsOutAndBack", "controller/statefulset:TestVectors"]
    - number: "8.3"
      says: If a revision's name is taken, the existing one is used if its data is the same; otherwise the collision count is raised.
      source: pkg/controller/history/controller_history.go:CreateControllerRevision
      tests: ["controller/statefulset:TestVectors", "controller/statefulset:TestARevisionWhoseNameIsTaken"]
    - number: "8.4"
      says: The current revision is the one named in the status, if it still exists.
      source: pkg/controller/statefulset/stateful_set_control.go:getStatefulSetRevisions
      tests: ["controller/statefulset:TestVectors"]
    - number: "8.5"
      says: Unused revisions are deleted down to the limit, lowest number first.
      source: pkg/controller/statefulset/stateful_set_control.go:truncateHistory
      tests: ["controller/statefulset:TestVectors", "controller/statefulset:TestRevisionHistoryLimit"]
    - number: "8.6"
      says: Revisions are ordered by number, then time, then name.
      source: pkg/controller/history/controller_history.go:SortControllerRevisions
      tests: ["controller/statefulset:TestOrderOfRevisions"]

- number: "9"
  name: set-status
  title: Status
  rules:
    - number: "9.1"
      says: The counts are based on the pods as read at the start of the sync.
      source: pkg/controller/statefulset/stateful_set_control.go:computeReplicaStatus
      tests: ["controller/statefulset:TestVectors"]
    - number: "9.2"
      says: replicas counts every pod that has a phase, desired or condemned.
      source: pkg/controller/statefulset/stateful_set_control.go:computeReplicaStatus
      tests: ["controller/statefulset:TestVectors"]
    - number: "9.3"
      says: Ready pods still count while they terminate; available pods must be ready.
      source: pkg/controller/statefulset/stateful_set_control.go:computeReplicaStatus
      tests: ["controller/statefulset:TestVectors"]
    - number: "9.4"
      says: Current and updated pods do not count while they terminate.
      source: pkg/controller/statefulset/stateful_set_control.go:computeReplicaStatus
      tests: ["controller/statefulset:TestVectors"]
    - number: "9.5"
      says: When all pods are updated and ready, the update revision becomes the current revision; before 1.37, only under RollingUpdate.
      source: pkg/controller/statefulset/stateful_set_utils.go:completeUpdate
      tests: ["controller/statefulset:TestVectors", "controller/statefulset/reconcile:TestRollsOutAndBack", "controller/statefulset:TestCurrentRevisionUnderOnDelete"]
    - number: "9.6"
      says: The status is written only if it differs; a conflict is retried.
      source: pkg/controller/statefulset/stateful_set_status_updater.go
      tests: ["controller/statefulset/reconcile:TestWritesStatusOntoTheNewestVersion", "controller/statefulset:TestVectors", "controller/statefulset:TestStatusIsWrittenOnlyForAReason"]
    - number: "9.7"
      says: A sync that fails after counting still writes the status.
      source: pkg/controller/statefulset/stateful_set_control.go:performUpdate
      tests: ["controller/statefulset:TestVectors"]
    - number: "9.8"
      says: A negative currentReplicas is rejected, and the sync fails, but its deletions remain in effect.
      source: pkg/apis/apps/validation/validation.go:ValidateStatefulSetStatus
      tests: ["controller/statefulset:TestOddityCurrentReplicasBelowZero", "controller/store:TestMessagesOfStatefulSetStatus"]
    - number: "9.9"
      says: Events report each pod and claim that is created, deleted or updated, and each failure.
      source: pkg/controller/statefulset/stateful_pod_control.go:recordPodEvent, recordClaimEvent
      tests: ["controller/statefulset:TestVectors"]

- number: "10"
  name: claims
  title: Claims
  rules:
    - number: "10.1"
      says: A claim is named template-set-ordinal and created before its pod. If one claim fails, the others are still tried.
      source: pkg/controller/statefulset/stateful_pod_control.go:createPersistentVolumeClaims
      tests: ["controller/statefulset:TestVectors", "controller/statefulset:TestClaimsOfANewPod", "controller/statefulset:TestEachClaimIsTried"]
    - number: "10.2"
      says: An existing claim is used as it is; one that is being deleted causes an error.
      source: pkg/controller/statefulset/stateful_pod_control.go:createPersistentVolumeClaims
      tests: ["controller/statefulset:TestVectors", "controller/statefulset:TestClaimsThatExist"]
    - number: "10.3"
      says: A volume in the template with the same name as a claim template is replaced by the claim.
      source: pkg/controller/statefulset/stateful_set_utils.go:updateStorage
      tests: ["controller/statefulset:TestClaimReplacesAVolumeOfItsName"]
    - number: "10.4"
      says: Owners are set after the pod is created, on each healthy replica, and on condemned pods.
      source: pkg/controller/statefulset/stateful_pod_control.go:UpdatePodClaimForRetentionPolicy
      tests: ["controller/statefulset:TestVectors"]
    - number: "10.5"
      says: The owner of a claim depends on the two retention policies and on whether its pod is desired.
      source: pkg/controller/statefulset/stateful_set_utils.go:isClaimOwnerUpToDate
      tests: ["controller/statefulset:TestRetention"]
    - number: "10.6"
      says: References with the set's name but another UID, and claims of another controller, are left alone.
      source: pkg/controller/statefulset/stateful_set_utils.go:isClaimOwnerUpToDate
      tests: ["controller/statefulset:TestVectors"]
    - number: "10.7"
      says: A claim that still refers to an earlier pod silently prevents the creation of the new one.
      source: pkg/controller/statefulset/stateful_pod_control.go:PodClaimIsStale
      tests: ["controller/statefulset:TestOddityStaleClaimBlocksSilently"]
    - number: "10.8"
      says: A deleted claim stays while any pod that has a node mounts it, even a finished one; a pod without a node does not keep it. A deleted volume stays while it is bound.
      source: pkg/controller/volume/pvcprotection/pvc_protection_controller.go:podUsesPVCForDeletion, pkg/controller/volume/pvprotection/pv_protection_controller.go:isBeingUsed
      tests: ["controller/pvcprotection:TestClaimsStayWhileTheyAreUsed", "controller/pvcprotection:TestAStaleCacheIsNotTrusted", "controller/pvcprotection:TestVolumesStayWhileTheyAreBound"]
    - number: "10.9"
      says: Deleting a set deletes its pods at once and in no order; foreground keeps the set until they are gone; orphan keeps the pods.
      source: pkg/controller/garbagecollector/garbagecollector.go
      tests: ["controller/garbagecollector:TestDeletion", "controller/garbagecollector:TestForegroundOrder", "sim/view/report/testdata/transcripts/statefulset-basics.txt"]
    - number: "10.10"
      says: Raising the start ordinal condemns the pods below it, highest first.
      source: pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet
      tests: ["controller/statefulset:TestVectors"]
    - number: "10.11"
      says: The official images of databases begin a new and empty database where a volume has no data.
      source: docker-library/postgres docker-entrypoint.sh, docker-library/mysql docker-entrypoint.sh
      tests: ["sim/internal/world:TestNobodyLooksAfterADatabase"]
    - number: "10.12"
      says: "A claim template that no container mounts holds nothing: the data are in the container."
      source: staging/api/apps/v1/types.go:StatefulSetSpec
      tests: ["sim/check:TestClaimThatNobodyMounts"]

- number: "11"
  name: volumes
  title: Volumes
  rules:
    - number: "11.1"
      says: Claims with immediate binding are bound or provisioned as soon as they exist. Others wait until the scheduler has chosen a node, and then have 600 s to be bound. A volume reserved for the claim is preferred, then the smallest one that fits.
      source: pkg/controller/volume/persistentvolume/pv_controller.go:syncUnboundClaim, staging/component-helpers/storage/volume/pv_helpers.go:FindMatchingVolume, pkg/scheduler/framework/plugins/volumebinding/volume_binding.go:PreFilter
      tests: ["controller/volumebinding:TestMatch", "controller/volumebinding:TestProvision", "controller/volumebinding:TestProvisioningFails", "controller/volumebinding:TestNoRoom", "controller/scheduler:TestWaitForFirstConsumer", "controller/scheduler:TestSmallestVolumes", "controller/scheduler:TestAllowedTopologies", "controller/scheduler:TestBindTimeout", "controller/volumebinding:TestStorageFails", "sim/check:TestVolumesOfSeveralSets"]
    - number: "11.2"
      says: A pod can run only where the volume of its bound claim can be reached. If that node is gone, the pod stays Pending until the node is back.
      source: pkg/scheduler/framework/plugins/volumebinding/binder.go:checkBoundClaims, pkg/scheduler/framework/plugins/volumezone/volume_zone.go:Filter
      tests: ["controller/scheduler:TestLocalVolumeOfALostNode", "controller/scheduler:TestVolumeZone", "controller/volumebinding:TestZones"]
    - number: "11.3"
      says: Delete removes a volume and its disk once no node has it attached. Retain leaves it Released, and no claim can use it until its claimRef is cleared. Recycle empties hostPath and NFS volumes and fails for all others.
      source: pkg/controller/volume/persistentvolume/pv_controller.go:reclaimVolume, recycleVolumeOperation
      tests: ["controller/volumebinding:TestReclaim", "controller/volumebinding:TestReuse", "controller/volumebinding:TestDeleteWaitsForDetach", "controller/volumebinding:TestRecycleWaitsForPods", "controller/volumebinding:TestProvisionerGuardsItsVolumes"]
    - number: "11.4"
      says: A volume that only one node can use is attached to one node. Pods on the next node wait, and one event for that node says so. Pods on the same node share the volume.
      source: pkg/controller/volume/attachdetach/reconciler/reconciler.go:attachDesiredVolumes, reportMultiAttachError
      tests: ["controller/attachdetach:TestMultiAttach", "controller/attachdetach:TestMultiAttachInOlderWords", "controller/attachdetach:TestAccessModes", "controller/attachdetach:TestExclusive", "controller/attachdetach:TestFaultsOfTheStorageHeal"]
    - number: "11.5"
      says: "A volume is detached when no pod needs it: all its pods are deleted, have finished, or are terminating and report no container that is running or unknown."
      source: pkg/controller/volume/attachdetach/util/util.go:DetermineVolumeAction, pkg/volume/util/util.go:IsPodTerminated
      tests: ["controller/attachdetach:TestMove", "controller/attachdetach:TestDone"]
    - number: "11.6"
      says: The node has to release the volume first. A node that is not Ready loses it 6 minutes after no pod needs it there, unless a flag forbids that; a node that is out of service loses it at once.
      source: pkg/controller/volume/attachdetach/reconciler/reconciler.go:reconcile
      tests: ["controller/attachdetach:TestForceDetach", "controller/attachdetach:TestNeededAgain", "controller/attachdetach:TestNoForceOnAHealthyNode", "controller/attachdetach:TestForceDetachDisabled", "controller/attachdetach:TestOutOfService", "controller/attachdetach:TestNodeDeleted", "sim/internal/world/testdata/multi-attach-six-minutes.bug.txt", "controller/attachdetach:TestDetachFails", "controller/attachdetach:TestAttachHangsAndThePodGoes", "sim/internal/world/testdata/multi-attach-six-minutes.drained.txt"]
    - number: "11.7"
      says: While a pod that has a node uses a ReadWriteOncePod claim, even one that is terminating, no other pod with that claim is scheduled.
      source: pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go:calPreFilterState
      tests: ["controller/scheduler:TestOnePodClaims"]
    - number: "11.8"
      says: A pod waits for its volumes in attempts of 2 min 3 s, with 10 s or more between them. An attempt that times out ends silently; one whose claim or volume cannot be looked up ends at once with an event FailedMount.
      source: pkg/kubelet/volumemanager/volume_manager.go:WaitForAttachAndMount, pkg/kubelet/kubelet.go:SyncPod
      tests: ["controller/kubelet/testdata/attached-late.txt", "controller/kubelet/testdata/no-claim.txt", "controller/kubelet/testdata/volumes.txt"]
    - number: "11.9"
      says: "A bound claim can request more if its class allows it, and can lower the request again, but not below its current size. The volume grows first, then its file system: when it is mounted, or when the kubelet next syncs the pod. A request that was rejected permanently can be replaced by a smaller one."
      source: pkg/apis/core/validation/validation.go:ValidatePersistentVolumeClaimUpdate, plugin/pkg/admission/storage/persistentvolume/resize/admission.go:Validate, pkg/volume/util/operationexecutor/node_expander.go:expandOnPlugin
      tests: ["controller/store:TestClaimsGrowOnceTheyAreBound", "controller/store:TestOnlyClassesThatSayItLetClaimsGrow", "controller/resize:TestExpansion", "controller/resize:TestNext", "controller/kubelet/testdata/volume-grows.txt", "controller/kubelet/testdata/volume-grew-unmounted.txt", "controller/kubelet:TestSharedVolumeGrowsOnEachNode"]
    - number: "11.10"
      says: "A claim's data source matters only while its volume is being created. Binding does not look at it: the claim takes any available volume that fits, with whatever is on it."
      source: staging/component-helpers/storage/volume/pv_helpers.go:FindMatchingVolume
      tests: ["controller/volumebinding:TestASourceDoesNotMatterForBinding"]
    - number: "11.11"
      says: A failed call of the CSI driver is retried after 1 s, 2 s, 4 s and so on up to 5 min. A call that gets no answer is given up after 15 s; until then there is no other call for that attachment.
      source: kubernetes-csi/external-attacher pkg/controller/csi_handler.go:syncAttach, syncDetach
      tests: ["controller/attachdetach:TestAttachHangs", "controller/attachdetach:TestDetachHangsAndThePodReturns", "sim/internal/world:TestStorageFailsAndHeals", "sim/internal/world/testdata/attach-hangs.txt"]
    - number: "11.12"
      says: An emptyDir outlives its containers and is deleted with its pod; one in memory is empty again after a reboot. What a container writes elsewhere is lost when it ends, and a hostPath stays on its node. Storage in the network that a pod names itself (nfs, iscsi and others) is there without the pod; an ephemeral volume is deleted with it.
      source: pkg/volume/emptydir/empty_dir.go:TearDownAt
      tests: ["sim/internal/world:TestHomes"]
    - number: "11.13"
      says: "The kubelet mounts a volume that needs attaching only after the node's status has listed it as in use since a pod came to need it. That status is written every 10 s; neither mounting nor unmounting a volume triggers it. After that the kubelet checks whether the volume is attached: at once, then after 0.5 s, 1 s, 2 s and so on up to 2 min 2 s."
      source: pkg/kubelet/volumemanager/reconciler/reconciler_common.go:waitForVolumeAttach, pkg/kubelet/kubelet_node_status.go:markVolumesFromNode, pkg/volume/util/operationexecutor/operation_generator.go:GenerateVerifyControllerAttachedVolumeFunc
      tests: ["controller/kubelet/testdata/volume-in-use.txt", "controller/kubelet/testdata/volumes.txt", "controller/kubelet/testdata/reboot.txt"]
    - number: "11.14"
      says: "A volume is attached unless its driver's CSIDriver says attachRequired: false."
      source: pkg/volume/csi/csi_plugin.go:CanAttach, skipAttach
      tests: ["controller/volumebinding/pv:TestAttachable", "controller/attachdetach:TestAttachNotRequired"]
    - number: "11.15"
      says: The controller waits two minutes for an attachment. After a failure it pauses for 0.5 s, 1 s, 2 s and so on up to 2 min 2 s, and the pods get an event each time.
      source: pkg/volume/csi/csi_attacher.go:waitForVolumeAttachDetachStatusWithLister, pkg/util/goroutinemap/exponentialbackoff/exponential_backoff.go
      tests: ["controller/attachdetach:TestNobodyAttaches"]
    - number: "11.16"
      says: A claim that waits is looked at every 15 s; a new volume only becomes Available.
      source: pkg/controller/volume/persistentvolume/pv_controller_base.go:resync, pv_controller.go:syncVolume
      tests: ["controller/volumebinding:TestLateVolume", "controller/volumebinding:TestDefaultClass"]
    - number: "11.17"
      says: "A driver that has only disks makes no file system for several nodes: the claim stays Pending, with its error. Other drivers are taken to accept what a claim asks for."
      source: aws-ebs-csi-driver pkg/driver/controller.go:isValidCapability; gcp-compute-persistent-disk-csi-driver, azuredisk-csi-driver, hetznercloud/csi-driver and ceph-csi likewise
      tests: ["controller/volumebinding/pv:TestSharedVolumes", "controller/volumebinding/pv:TestPlainProvisionersRefuseInTheirOwnWords", "sim/internal/world:TestWarnsOfClaimsThatStayPending"]
    - number: "11.18"
      says: "A PersistentVolume that is a hostPath or local is a directory of whichever node mounts it: unless its nodeAffinity names one machine, a pod that moves finds other data there, or none."
      source: "kubernetes.io/docs/concepts/storage/persistent-volumes/#types-of-persistent-volumes"
      tests: ["sim/internal/world:TestVolumesThatAreDirectories"]
    - number: "11.19"
      says: "What an image declares as a volume is new for each container, unless the pod mounts something at exactly that path: a claim above it, or beside the data, holds none of them."
      source: containerd internal/cri/server/container_create.go:volumeMounts; docker-library/postgres Dockerfile
      tests: ["sim/internal/world:TestClaimsBesideTheData"]
    - number: "11.20"
      says: A claim whose class is `""` waits for a volume that someone creates, whatever the default class is.
      source: pkg/controller/volume/persistentvolume/pv_controller.go:syncUnboundClaim
      tests: ["sim/check:TestVolumeOfAdministrator"]
    - number: "11.21"
      says: A claim whose StorageClass does not exist is bound at once to a volume that names that class.
      source: staging/component-helpers/storage/volume/helpers.go:IsDelayBindingMode
      tests: ["sim/check:TestWhatOthersAdd"]
    - number: "11.22"
      says: A volume that is marked for deletion is attached to no node. One that is attached already goes on being used.
      source: kubernetes-csi/external-attacher pkg/controller/csi_handler.go:csiAttach
      tests: ["sim/why:TestVolumesThatAreMarkedForDeletion"]
    - number: "11.23"
      says: The kubelet mounts and unmounts a CSI volume through its driver's node plugin. While that is down, a new pod stays in ContainerCreating, a deleted one stays Terminating, and its volume stays in use. Each call is retried after 0.5 s, 1 s and so on up to 2 min 2 s.
      source: pkg/volume/csi/csi_attacher.go:MountDevice, pkg/volume/csi/csi_mounter.go:TearDownAt, pkg/kubelet/kubelet.go:SyncTerminatedPod
      tests: ["sim/why/diagnose:TestANodePluginThatIsDown", "sim/why/diagnose:TestANodePluginInASnapshot", "controller/volumebinding/pv:TestNodePlugins"]
    - number: "11.24"
      says: A machine that has as many disks as it takes refuses another with ResourceExhausted, whatever its CSINode reports. The pod stays on that node.
      source: container-storage-interface/spec spec.md, ControllerPublishVolume Errors
      tests: ["sim/why/diagnose:TestANodeThatTakesFewerDisksThanItReports"]

- number: "12"
  name: node-failure
  title: Node failure
  rules:
    - number: "12.1"
      says: The kubelet renews a lease of 40 s every 10 s, and reports an unchanged node status every 5 min.
      source: pkg/kubelet/kubelet.go:nodeLeaseRenewIntervalFraction
      tests: ["controller/kubelet/testdata/heartbeat.txt", "sim/internal/world:TestHeartbeats"]
    - number: "12.2"
      says: After 50 s without a heartbeat a node becomes Unknown and is tainted. Nodes are checked every 5 s, so this happens at the tenth check after the one that saw the last heartbeat, or after 60 s if the node never reported. Its lease is read live first, and no node is judged by a cache that lacks its lease.
      source: pkg/controller/nodelifecycle/node_lifecycle_controller.go:tryUpdateNodeHealth
      tests: ["controller/nodelifecycle:TestCrashAndReturn", "controller/nodelifecycle:TestNeverReported", "controller/nodelifecycle:TestLeaseCircuitBreaker", "controller/nodelifecycle:TestOneStaleLeaseHoldsUpAll", "sim/internal/world:TestRestartedMonitor"]
    - number: "12.3"
      says: In the same pass, the pods of that node are marked not ready.
      source: pkg/controller/nodelifecycle/node_lifecycle_controller.go:monitorNodeHealth
      tests: ["controller/nodelifecycle:TestPodsAreMarkedInTheSamePass", "controller/nodelifecycle:TestCrashAndReturn"]
    - number: "12.4"
      says: NoExecute taints are added at 0.1 per second and zone, more slowly or not at all if most of the zone is down; if all zones are down, none is added.
      source: pkg/controller/nodelifecycle/node_lifecycle_controller.go:handleDisruption
      tests: ["controller/nodelifecycle:TestRateLimit", "controller/nodelifecycle:TestPartialDisruption", "controller/nodelifecycle:TestAllZonesDown", "controller/nodelifecycle:TestLeavingFullDisruption", "controller/nodelifecycle:TestZoneState", "sim/internal/world/testdata/zone-outage.txt"]
    - number: "12.5"
      says: A pod is deleted when its shortest matching toleration expires, or at once without one, unless the taint is removed first. It is marked as disrupted, and no budget is checked. The eviction that was planned for a pod ends with it.
      source: pkg/controller/tainteviction/taint_eviction.go:processPodOnNode
      tests: ["controller/tainteviction:TestSuccessorIsSpared", "controller/tainteviction:TestTranscript", "controller/tainteviction:TestMinTolerationTime", "controller/tainteviction:TestPlannedEvictionKeepsItsTime", "controller/tainteviction:TestBudgetsAreNotAsked"]
    - number: "12.6"
      says: The pod of a dead node is deleted about 350 s after the crash and stays Terminating under either policy, with its name taken; under OrderedReady the rest of the set does not change either.
      source: pkg/kubelet/status/status_manager.go:syncPod
      tests: ["sim/internal/world:TestCrashIsTheCause", "sim/internal/world:TestStuckTerminating"]
    - number: "12.7"
      says: It is removed when the kubelet is back, when it is force-deleted, 40 s plus one period after its Node object is deleted, or within 20 s of an out-of-service taint.
      source: pkg/controller/podgc/gc_controller.go:gc
      tests: ["controller/podgc:TestOutOfService", "controller/podgc:TestOrphans", "controller/podgc:TestQuarantineGoesOn", "controller/podgc:TestSuccessorOfTheCachedPod", "controller/podgc:TestUnscheduledTerminating", "controller/podgc:TestTerminalBeyondThreshold", "sim/internal/world:TestNodeObjectDeleted", "sim/internal/world:TestDoubles", "sim/internal/world/testdata/dead-node-terminating-forever.node-back.txt", "sim/internal/world/testdata/dead-node-terminating-forever.node-deleted.txt"]
    - number: "12.8"
      says: "From the crash to a serving replacement by default: 50 s, 300 s, manual intervention, and another 6 minutes."
      source: pkg/controller/volume/attachdetach/reconciler/reconciler.go:reconcile
      tests: ["sim/internal/world/testdata/dead-node-terminating-forever.force-delete.txt", "sim/internal/world/testdata/out-of-service-taint.cure.txt"]
    - number: "12.9"
      says: A node whose kubelet reports it as not ready, for example because it has no network, is tainted accordingly; nothing starts there, but deletions are completed.
      source: pkg/controller/nodelifecycle/node_lifecycle_controller.go:processTaintBaseEviction
      tests: ["controller/nodelifecycle:TestNoScheduleTaints", "controller/kubelet:TestNodeReportsNotReady", "controller/kubelet/testdata/network-not-ready.txt"]
    - number: "12.10"
      says: A pod that the kubelet evicts, or terminates before a shutdown, becomes Failed with the reason, unless its containers exit successfully. After a reboot the same pods run again, with one more restart.
      source: pkg/kubelet/kuberuntime/kuberuntime_manager.go:computePodActions
      tests: ["controller/kubelet:TestEvictedPodTellsWhy", "controller/kubelet/testdata/evicted.txt", "controller/kubelet/testdata/node-shutdown.txt", "controller/kubelet:TestRebootKeepsThePod", "controller/kubelet/testdata/reboot.txt", "sim/internal/world/testdata/node-reboot.txt", "sim/internal/world:TestNodePressureEvict", "sim/internal/world/testdata/node-pressure-eviction.txt"]
    - number: "12.11"
      says: A node without a zone has no label for its location, so pods with a hard constraint on zones do not fit there.
      source: k8s.io/cloud-provider controllers/node/node_controller.go:getNodeModifiersFromCloudProvider, pkg/scheduler/framework/plugins/podtopologyspread/filtering.go:Filter
      tests: ["sim/internal/world:TestNodeWithoutZone"]
    - number: "12.12"
      says: A node's status has the address that its pods report as hostIP.
      source: pkg/kubelet/nodestatus/setters.go:NodeAddress
      tests: ["sim/internal/world:TestNodeAddress"]
    - number: "12.13"
      says: The kubelet records an Event for each condition of its node that changes, also for those that the control plane had set to Unknown.
      source: pkg/kubelet/nodestatus/setters.go:ReadyCondition, MemoryPressureCondition
      tests: ["controller/kubelet:TestTranscripts", "controller/kubelet:TestMachineTranscripts"]

- number: "13"
  name: disruption
  title: Disruption
  rules:
    - number: "13.1"
      says: The number of allowed disruptions is the number of healthy pods above the desired number; evicted pods count as disrupted for 2 minutes.
      source: pkg/controller/disruption/disruption.go:updatePdbStatus
      tests: ["controller/disruption:TestStatusIsTheFormula", "controller/disruption:TestDisruptedPodCountsAsGoneForTwoMinutes", "controller/disruption:TestNothingIsAllowedWhereNothingIsExpected"]
    - number: "13.2"
      says: The desired number is the expected number minus maxUnavailable, or minAvailable; percentages are rounded up. The expected number comes from the scale of the pods' owners.
      source: pkg/controller/disruption/disruption.go:getExpectedPodCount
      tests: ["controller/disruption:TestDesiredHealthy", "controller/disruption:TestUnmanagedPods"]
    - number: "13.3"
      says: Pods that are Pending, finished or terminating can be evicted without permission. Two matching budgets are an error. For unhealthy pods the budget's policy decides.
      source: pkg/registry/core/pod/storage/eviction.go:Create
      tests: ["controller/store:TestEvictionIgnoresBudgets", "controller/store:TestEvictionWithSeveralBudgets", "controller/store:TestUnhealthyPodEvictionPolicy", "controller/store:TestEvictionIsChargedToTheBudget", "controller/store:TestEvictionRefused", "sim/internal/world:TestEvict", "sim/internal/world:TestEvictRefused"]
    - number: "13.4"
      says: Only evictions check a budget; the controller, taints and deletions do not. kubectl drain retries every 5 s.
      source: pkg/registry/core/pod/storage/eviction.go:checkAndDecrement
      tests: ["controller/store:TestDeletionAsksNoBudget", "sim/internal/world:TestBudgetsBindOnlyEvictions", "sim/view/report/testdata/transcripts/zookeeper.txt", "sim/internal/world/testdata/pdb-blocks-drain.bug.txt", "sim/internal/world/testdata/node-pressure-eviction.txt"]
    - number: "13.5"
      says: kubectl drain asks for a pod by its name until it is evicted or gone, whichever node the pod with that name is on by then.
      source: k8s.io/kubectl pkg/drain/drain.go:evictPods
      tests: ["sim/why:TestDrainAsksForAName"]
    - number: "13.6"
      says: kubectl drain sends all evictions of a node at once. They arrive in an order that the seed draws on the copy of a real cluster, and otherwise by name.
      source: k8s.io/kubectl pkg/drain/drain.go:evictPods
      tests: ["sim/whatif:TestRecordedOutcomes"]

- number: "14"
  name: services-and-dns
  title: Services and DNS
  rules:
    - number: "14.1"
      says: A pod is an endpoint if it has an address and has not finished. It is ready unless it is terminating or not Ready, and has its hostname if its subdomain is the Service. A slice holds 100 endpoints. kube-proxy uses ready endpoints, or else terminating ones that still serve.
      source: staging/endpointslice utils.go:podToEndpoint, pkg/proxy/topology.go:CategorizeEndpoints
      tests: ["controller/endpoints:TestTranscript", "controller/endpoints:TestPacking", "controller/endpoints:TestSlicesAreTheEndpoints", "controller/endpoints:TestRoutes"]
    - number: "14.2"
      says: "DNS lists only ready endpoints, unless publishNotReadyAddresses is set. Answers are not cached unless the scenario says so: kubeadm's Corefile disables the cache for the cluster's domain."
      source: cmd/kubeadm/app/phases/addons/dns/manifests.go
      tests: ["controller/endpoints:TestRecords", "network:TestCacheRemembersForTheTTL", "sim/internal/world:TestDenialsAreKept", "sim/internal/world:TestFailDNS", "sim/internal/world/testdata/headless-dns-not-ready.denied.txt"]
    - number: "14.3"
      says: A pod that is marked not ready disappears from DNS, even if its process is running.
      source: staging/endpointslice utils.go:podToEndpoint
      tests: ["sim/internal/world/testdata/force-delete-split-brain.bug.txt", "controller/endpoints:TestRecords"]
    - number: "14.4"
      says: kube-proxy writes its rules as soon as it learns of a change, but at most once a second.
      source: pkg/proxy/runner/bounded_frequency_runner.go
      tests: ["sim/internal/world:TestProxySyncs"]
    - number: "14.5"
      says: A process that exits closes its connections, so a clean shutdown costs clients no more than a kill; with a preStop hook that waits for the proxies, it costs them nothing.
      source: tcp(7); kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle
      tests: ["sim/internal/world:TestOrderlyEndsCostClientsLittle"]
    - number: "14.6"
      says: A program in a pod tries a short name with its namespace and svc.cluster.local, then with svc.cluster.local, then with cluster.local, and uses the first name that exists.
      source: pkg/kubelet/network/dns/dns.go:generateSearchesForDNSClusterFirst
      tests: ["scenarios/software/waits:TestNames", "sim/internal/world:TestWaits"]
    - number: "14.7"
      says: A connection to the address of a Service without endpoints is refused at once; one to a port that the Service does not have gets no answer.
      source: pkg/proxy/iptables/proxier.go:syncProxyRules
      tests: ["sim/internal/world:TestWaits", "sim/why:TestWaits"]
    - number: "14.8"
      says: The first process of a container does not receive a signal for which it has no handler, so SIGTERM does not end a loop in a shell.
      source: pid_namespaces(7)
      tests: ["sim/internal/world:TestWaitIsKilled"]
    - number: "14.9"
      says: A pod with hostNetwork, or with the dnsPolicy Default, asks the DNS server of its node, which knows no name of the cluster.
      source: pkg/kubelet/network/dns/dns.go:getPodDNSType
      tests: ["controller/kubelet:TestAsksCluster"]
    - number: "14.10"
      says: The name of a Service of type ExternalName has the addresses of the name that it stands for.
      source: coredns/coredns plugin/kubernetes/kubernetes.go:findServices
      tests: ["controller/endpoints:TestRecords"]
    - number: "14.11"
      says: An endpoint without a hostname is found by its address with dashes.
      source: coredns/coredns plugin/kubernetes/kubernetes.go:endpointHostname
      tests: ["controller/endpoints:TestRecords"]
    - number: "14.12"
      says: With the internal traffic policy Local, kube-proxy uses only endpoints on its own node.
      source: pkg/proxy/topology.go:CategorizeEndpoints
      tests: ["controller/endpoints:TestLocalRoutes"]
    - number: "14.13"
      says: "kube-proxy routes each port of a Service by itself: a pod without the container port that a targetPort names is no endpoint for it."
      source: pkg/proxy/endpointslicecache.go:endpointInfoByServicePort
      tests: ["controller/endpoints:TestRoutes", "sim/internal/world:TestStrangersBehindAService"]
    - number: "14.14"
      says: A pod has a name in DNS only below the Service that its `spec.subdomain` names.
      source: staging/endpointslice util/controller_utils.go:ShouldSetHostname
      tests: ["sim/why:TestNoSuchPodInDNS"]
    - number: "14.15"
      says: Only the field publishNotReadyAddresses publishes pods that are not Ready. The annotation tolerate-unready-endpoints, which it replaced, has no effect.
      source: kubernetes/endpointslice utils.go:podToEndpoint
      tests: ["sim/check:TestToleratesUnready"]
    - number: "14.16"
      says: DNS knows a pod only with the Service behind its name.
      source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
      tests: ["sim/check:TestNamesWithoutService"]
    - number: "14.17"
      says: With setHostnameAsFQDN the host name of a pod ends with the domain of the cluster.
      source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
      tests: ["sim/check:TestNumbersOfHostNames"]
    - number: "14.18"
      says: A NetworkPolicy is for ingress, and for egress if it has such rules, unless it lists its types. Its ports are TCP by default.
      source: pkg/apis/networking/v1/defaults.go; pkg/apis/networking/validation/validation.go
      tests: ["sim/internal/world:TestPolicyCommands", "controller/store:TestNetworkPolicyIsValidated"]
    - number: "14.19"
      says: Policies add up. A new connection needs a rule at each end that a policy selects; its replies need none. A pod's node always reaches it.
      source: kubernetes.io/docs/concepts/services-networking/network-policies
      tests: ["scenarios/objects/policy:TestJudge", "sim/internal/world:TestPoliciesBetweenMembers"]
    - number: "14.20"
      says: A changed policy does not close an open connection.
      source: docs.tigera.io/calico/latest/reference/host-endpoints/conntrack
      tests: ["sim/internal/world:TestPoliciesAndClients", "sim/internal/world:TestOpenConnectionsBreak"]
    - number: "14.21"
      says: No policy selects a pod with hostNetwork, and no selector of a rule matches it.
      source: kubernetes.io/docs/concepts/services-networking/network-policies
      tests: ["scenarios/objects/policy:TestJudge"]

- number: "15"
  name: kubelet
  title: Kubelet
  rules:
    - number: "15.1"
      says: Probes tick from when the volumes are mounted, and run at ticks after the initial delay. Readiness is also checked each time the kubelet syncs a pod that is not ready. Liveness and readiness wait for startup. The result of startup and the failure of liveness hold until the container is restarted. Deletion stops both, but not readiness.
      source: pkg/kubelet/prober/worker.go:doProbe
      tests: ["controller/kubelet:TestLivenessTicks", "controller/kubelet:TestReadinessIsAskedAtOnce", "controller/kubelet:TestReadinessThresholds", "controller/kubelet:TestOthersWaitForStartup", "controller/kubelet:TestNothingElseIsAskedBeforeStartup", "controller/kubelet:TestFailedProbeIsHeld", "controller/kubelet:TestFailuresAreCountedOverRuns", "controller/kubelet:TestTicksDuringAnAnswer", "controller/kubelet:TestProbesWhileTerminating", "controller/kubelet:TestProbesAreSpreadAfterTheKubeletsStart", "controller/kubelet/testdata/probe-timeout.txt", "controller/store:TestDefaultPod", "controller/kubelet:TestProbeOutput", "controller/kubelet:TestHinderedProbes", "sim/internal/world:TestSpoiltProbes"]
    - number: "15.2"
      says: A pod is Ready when its main containers and sidecars are ready and its readiness gates are True; a container without a readiness probe is ready once it has started.
      source: pkg/kubelet/status/generate.go:GeneratePodReadyCondition
      tests: ["controller/kubelet:TestConditions", "controller/kubelet/testdata/readiness-gate.txt", "controller/kubelet/testdata/start.txt"]
    - number: "15.3"
      says: A container that ends is restarted at once, then after 10 s, 20 s and so on up to 300 s, counted from its end. A kill by a probe counts too, but its wait is counted from the end before. The back-off is reset by ten minutes without a start, a restart of the kubelet, or a new pod. A pod that is being deleted restarts nothing.
      source: pkg/kubelet/kuberuntime/kuberuntime_manager.go:doBackOff
      tests: ["controller/kubelet:TestCrashLoopBackOff", "controller/kubelet/testdata/crash-loop.txt", "controller/kubelet/testdata/crash-loop-by-chance.txt", "controller/kubelet/testdata/liveness-loop.txt", "controller/kubelet/testdata/deleted-in-back-off.txt", "controller/kubelet/testdata/kubelet-restarts-in-back-off.txt", "controller/kubelet:TestWaitingMessages", "sim/internal/world:TestCrashLoop", "sim/internal/world:TestRestartKubelet", "sim/internal/world/testdata/crash-loop-back-off.bug.txt"]
    - number: "15.4"
      says: "With restartPolicy Always, a crashing container never makes its pod Failed: the pod is Running and not Ready."
      source: pkg/kubelet/kubelet_pods.go:getPhase
      tests: ["controller/kubelet:TestPhase", "controller/kubelet/testdata/crash-loop.txt", "sim/internal/world:TestCrashLoop"]
    - number: "15.5"
      says: A container is stopped with preStop within the grace period, SIGTERM with the time that is left but at least 2 s, then SIGKILL. All are stopped at the same time, except for sidecars, which follow in reverse order. A probe's own grace period applies to containers that this probe kills.
      source: pkg/kubelet/kuberuntime/kuberuntime_container.go:killContainer
      tests: ["controller/kubelet/testdata/graceful-stop.txt", "controller/kubelet/testdata/stop-exceeds-grace.txt", "controller/kubelet/testdata/pre-stop-command.txt", "controller/kubelet/testdata/pre-stop-exceeds-grace.txt", "controller/kubelet/testdata/sidecars-last.txt", "controller/kubelet:TestProbesOwnGracePeriod", "sim/internal/world:TestHang"]
    - number: "15.6"
      says: Init containers run one after another, each until it succeeds, with the same back-off. Sidecars start in their place in the order, and the containers after them wait until they have started. In a new sandbox all run again. Until all are done, the pod is Pending.
      source: pkg/kubelet/kuberuntime/kuberuntime_container.go:computeInitContainerActions
      tests: ["controller/kubelet/testdata/init-and-sidecar.txt", "controller/kubelet/testdata/sidecar-crashes.txt", "controller/kubelet/testdata/sidecars-unhealthy.txt", "controller/kubelet/testdata/main-crashes-beside-sidecar.txt", "controller/kubelet/testdata/init-fails-for-good.txt", "controller/kubelet/testdata/reboot.txt", "controller/kubelet/testdata/reboot-while-pulling.txt", "controller/kubelet:TestPhase"]
    - number: "15.7"
      says: A pod's object is deleted only after its containers have ended, its volumes are unmounted and its last status is written. Its successor cannot start before that, unless the pod was force-deleted.
      source: pkg/kubelet/status/status_manager.go:canBeDeleted
      tests: ["controller/kubelet/testdata/graceful-stop.txt", "controller/kubelet/testdata/volumes.txt", "controller/kubelet/testdata/force-delete.txt", "controller/kubelet:TestAnyOrder", "sim/invariants:TestOneProcessPerIdentity"]
    - number: "15.8"
      says: An image is pulled if it is not on the node, or each time with the policy Always, one image at a time. A failed pull is retried with the back-off of containers, and the container waits with ErrImagePull and ImagePullBackOff.
      source: pkg/kubelet/images/image_manager.go:EnsureImageExists
      tests: ["controller/kubelet:TestPullErrorOfAnImageThatIsThere", "controller/kubelet/testdata/image-missing.txt", "controller/kubelet/testdata/image-never.txt", "controller/kubelet/testdata/pull-always.txt", "controller/kubelet/testdata/two-pods-one-image.txt", "sim/internal/world:TestFailPull", "sim/internal/world:TestFailPullOfWhatIsThere"]
    - number: "15.9"
      says: If the image of a container is changed in its pod, the container is restarted in place, whatever its restart policy, and without the back-off of the old image or of its pulls. Init containers that would have to end are left alone.
      source: pkg/kubelet/kuberuntime/kuberuntime_manager.go:computePodActions, pkg/kubelet/kuberuntime/helpers.go:GetBackoffKey, pkg/kubelet/images/image_manager.go:EnsureImageExists
      tests: ["controller/kubelet/testdata/image-changed.txt"]
    - number: "15.10"
      says: A pod that has been on its node for its activeDeadlineSeconds is terminated with its grace period and is Failed, with the reason DeadlineExceeded, however its containers end.
      source: pkg/kubelet/active_deadline.go:pastActiveDeadline, pkg/kubelet/kubelet_pods.go:generateAPIPodStatus
      tests: ["controller/kubelet/testdata/deadline.txt", "controller/kubelet/testdata/deadline-without-volume.txt"]
    - number: "15.11"
      says: A kubelet whose watch broke lists again after 0.8 s, then after twice as long each time, up to 30 s; each wait is randomly extended to at most twice its length. Two minutes without an attempt reset the back-off.
      source: staging/client-go/tools/cache/reflector.go:NewReflectorWithOptions
      tests: ["sim/internal/cluster:TestRelistBackOff"]
    - number: "15.12"
      says: A container whose environment comes from a Secret or ConfigMap that does not exist, or lacks the key, waits with CreateContainerConfigError and is retried after 10 s or more. Optional references may be missing.
      source: pkg/kubelet/kubelet_pods.go:makeEnvironmentVariables, pkg/kubelet/kuberuntime/kuberuntime_container.go:startContainer
      tests: ["controller/kubelet/testdata/no-secret.txt"]
    - number: "15.13"
      says: A volume from a Secret or ConfigMap that does not exist is retried after 0.5 s, 1 s and so on up to 2 min 2 s, with an event FailedMount each time; its pod starts no container before that.
      source: pkg/volume/secret/secret.go:SetUpAt, pkg/volume/configmap/configmap.go:SetUpAt, pkg/util/goroutinemap/exponentialbackoff/exponential_backoff.go
      tests: ["controller/kubelet/testdata/no-secret.txt"]
    - number: "15.14"
      says: The resources of a running pod can be changed only through its subresource resize, only for CPU and memory, and only if its QoS class stays the same.
      source: pkg/apis/core/validation/validation.go:ValidatePodResize
      tests: ["controller/store:TestResize"]
    - number: "15.15"
      says: The kubelet grants a pod its new requests if the node has enough left, without a restart unless the container's resizePolicy requires one. Otherwise the resize is Deferred until there is room, or Infeasible if the node could never provide it; the pod keeps running with what it has.
      source: pkg/kubelet/allocation/allocation_manager.go:handlePodResourcesResize, pkg/kubelet/kuberuntime/kuberuntime_manager.go:computePodResizeAction
      tests: ["controller/kubelet/testdata/resized.txt", "sim/why:TestPendingResize"]
    - number: "15.16"
      says: Until a resize is done, the scheduler counts the larger of what the pod has and what it requests; if the resize is Infeasible, what it has.
      source: staging/component-helpers/resource/helpers.go:PodRequests
      tests: ["controller/scheduler:TestRequestsOfAResizedPod"]
    - number: "15.17"
      says: The kubelet does not lower a memory limit below what is in use. The resize stays in progress, with the error in its condition, until the container has restarted.
      source: pkg/kubelet/kuberuntime/kuberuntime_manager.go:validateMemoryResizeAction
      tests: ["sim/internal/world:TestResizedMemoryLimit"]
    - number: "15.18"
      says: The kubelet rejects pods that do not fit on its node, whoever placed them there, and judges its pods again when it restarts.
      source: pkg/kubelet/lifecycle/predicate.go:Admit, pkg/kubelet/sysctl/allowlist.go:Admit, pkg/kubelet/kubelet.go:HandlePodAdditions
      tests: ["controller/kubelet:TestAdmission", "controller/kubelet:TestAdmitsAgainAfterARestart"]
    - number: "15.19"
      says: "A critical pod that lacks resources gets them at the cost of others: of the lowest QoS class, and of as few as possible."
      source: pkg/kubelet/preemption/preemption.go
      tests: ["controller/kubelet:TestMakesRoomForCriticalPods"]
    - number: "15.20"
      says: Resizes that wait for room take turns by priority, QoS class and age.
      source: pkg/kubelet/allocation/allocation_manager.go:sortPendingResizes
      tests: ["controller/kubelet:TestDeferredResizesTakeTurns"]
    - number: "15.21"
      says: The API server learns a pod's address after its first containers have started, or could not be started. A pod in its node's network has the node's address from the start. After a reboot a pod has none until its containers run again.
      source: pkg/kubelet/kubelet.go:SyncPod, pkg/kubelet/kubelet_pods.go:generateAPIPodStatus
      tests: ["controller/kubelet:TestAddressInTheNodesNetwork", "controller/kubelet/testdata/start.txt", "controller/kubelet/testdata/reboot.txt"]
    - number: "15.22"
      says: In the command of a probe, `$(NAME)` stands for nothing if the value of the variable comes from a Secret, a ConfigMap or a field.
      source: pkg/kubelet/container/helpers.go:ExpandContainerCommandOnlyStatic
      tests: ["sim/check:TestVariablesOfProbes"]
    - number: "15.23"
      says: A probe with `etcdctl endpoint health` fails if one of the endpoints that it asks does.
      source: etcd-io/etcd etcdctl/ctlv3/command/ep_command.go:epHealthCommandFunc
      tests: ["sim/internal/world:TestProbesThatAskAllMembers"]
    - number: "15.24"
      says: "The kubelet skips volumes that no container mounts, so that a pod does not wait for their Secrets, ConfigMaps and claims. A pod that mounts nothing at all is taken for a sketch: its claims are mounted."
      source: pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go:processPodVolumes
      tests: ["controller/kubelet:TestVolumeTranscripts"]
    - number: "15.25"
      says: A container's own variable counts more than the one that the kubelet gives it for a Service.
      source: pkg/kubelet/kubelet_pods.go:makeEnvironmentVariables
      tests: ["sim/check:TestVariablesOfServices"]
    - number: "15.26"
      says: The directory that the kubelet makes for a subPath belongs to root; fsGroup changes only its group. PostgreSQL's initdb, which changes the permissions, then fails as another user.
      source: pkg/volume/util/subpath/subpath_linux.go:SafeMakeDir, pkg/volume/volume_linux.go:changeFilePermission; postgres src/bin/initdb/initdb.c:create_data_directory
      tests: ["sim/check:TestDirectoryMadeByInitdb"]
    - number: "15.27"
      says: Init containers run in each new pod, and not when a container of the pod starts again.
      source: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
      tests: ["sim/check:TestDataDeletedAtStart"]
    - number: "15.28"
      says: The command of a probe runs beside the process. One that only looks for it, or for a file, succeeds while that hangs.
      source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
      tests: ["scenarios/software/handlers:TestAsksNothing"]

- number: "16"
  name: scheduler
  title: Scheduler
  rules:
    - number: "16.1"
      says: Required anti-affinity works in both directions and includes terminating pods.
      source: pkg/scheduler/framework/plugins/interpodaffinity/filtering.go:Filter
      tests: ["controller/scheduler:TestPlacement", "controller/scheduler:TestRandomClusters"]
    - number: "16.2"
      says: Only its volume ties an ordinal to the node that it was on.
      source: pkg/scheduler/framework/plugins/volumebinding/binder.go
      tests: ["controller/scheduler:TestNoNodeIsRemembered", "sim/view/report/testdata/transcripts/zookeeper.txt"]
    - number: "16.3"
      says: "If a pod fits nowhere, less important pods are deleted where that helps: as few as possible, those that no budget protects first, and budgets are violated only if nothing else helps. Among several nodes, the choice is the one with the fewest violated budgets, then the one whose most important victim matters least, then the lowest sum of priorities, the fewest victims, and the youngest victims."
      source: pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go:SelectVictimsOnNode, pkg/scheduler/framework/preemption/preemption.go:pickOneNodeForPreemption
      tests: ["controller/scheduler:TestVictims"]
    - number: "16.4"
      says: The pod is nominated to that node and waits until its victims have ended within their grace periods. In the meantime it causes no other deletions, and no less important pod can take the room. A pod with preemptionPolicy Never only waits.
      source: pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go:PodEligibleToPreemptOthers, pkg/scheduler/framework/runtime/framework.go:RunFilterPluginsWithNominatedPods
      tests: ["controller/scheduler:TestPreemption", "controller/scheduler:TestVictims"]
    - number: "16.5"
      says: Of the waiting pods, the one with the highest priority is tried first.
      source: pkg/scheduler/framework/plugins/queuesort/priority_sort.go:Less
      tests: ["controller/scheduler:TestImportantPodsComeFirst"]
    - number: "16.6"
      says: Only one pod on a node can use a given host port; with hostNetwork, the containers' ports are host ports.
      source: pkg/scheduler/framework/plugins/nodeports/node_ports.go:fitsPorts, pkg/apis/core/v1/defaults.go:defaultHostNetworkPorts
      tests: ["controller/scheduler:TestHostPorts", "sim/internal/world:TestPodsThatShareANode"]
    - number: "16.7"
      says: A node can attach as many volumes of a driver as its CSINode says, including volumes that are still attached, even the pod's own.
      source: pkg/scheduler/framework/plugins/nodevolumelimits/csi.go:Filter
      tests: ["controller/scheduler:TestVolumeLimits", "controller/scheduler:TestOwnAttachmentFillsANode"]
    - number: "16.8"
      says: matchLabelKeys and mismatchLabelKeys of an affinity term are merged into its selector when the pod is created, with the pod's own labels.
      source: pkg/registry/core/pod/strategy.go:mutatePodAffinity
      tests: ["controller/scheduler:TestLabelKeysOfAffinity"]
    - number: "16.9"
      says: The message for a pod that finds no node says for how many nodes each reason applies, and what preemption achieved. Before 1.37 it says "no new claims to deallocate", and does not mention that other pods are being deleted for it.
      source: pkg/scheduler/framework/types.go:FitError.Error, pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go:Filter
      tests: ["controller/scheduler:TestGates", "controller/scheduler:TestPreemption"]
    - number: "16.10"
      says: "A node can have several reasons against a pod's volumes: one for those that exist, one for those that are missing."
      source: pkg/scheduler/framework/plugins/volumebinding/binder.go:FindPodVolumes
      tests: ["controller/scheduler:TestSeveralReasons"]
    - number: "16.11"
      says: A pod that is created with `spec.nodeName` is never scheduled, so a claim whose class waits for the first consumer stays Pending.
      source: pkg/scheduler/eventhandlers.go:assignedPod
      tests: ["sim/why:TestNodeName"]
    - number: "16.12"
      says: A pod needs room for each resource that it requests, with its overhead. Only the nodes of a real cluster limit ephemeral storage, huge pages and extended resources.
      source: pkg/scheduler/framework/plugins/noderesources/fit.go:fitsRequest
      tests: ["controller/scheduler:TestOtherResources", "controller/scheduler:TestRequestsOfTheWholePod"]
    - number: "16.13"
      says: A node that lists a pod's images is preferred, the more the larger and the more widespread they are.
      source: pkg/scheduler/framework/plugins/imagelocality/image_locality.go:Score
      tests: ["controller/scheduler:TestImageOutweighsALittleRoom"]
    - number: "16.14"
      says: The scheduler prefers the node whose shares of used CPU and memory the pod brings closer together. Before 1.36 it prefers the one on which they are closest afterwards.
      source: pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go:balancedResourceScorer
      tests: ["controller/scheduler:TestBalanceByVersion"]
    - number: "16.15"
      says: "StorageCapacityScoring, on since 1.37: the scheduler prefers the node on which the pod's waiting claims get the existing volumes that they fill least."
      source: pkg/scheduler/framework/plugins/volumebinding/volume_binding.go:Score, pkg/scheduler/apis/config/v1/defaults.go:SetDefaults_VolumeBindingArgs
      tests: ["controller/scheduler:TestStorageCapacityByVersion", "controller/scheduler:TestStorageCapacityScores"]

- number: "17"
  name: jobs
  title: Jobs and CronJobs
  rules:
    - number: "17.1"
      says: Every pod of a Job keeps a finalizer until the Job's status has counted it, so each is counted exactly once, even if somebody deletes it.
      source: pkg/controller/job/job_controller.go:trackJobStatusAndRemoveFinalizers
      tests: ["controller/job:TestEveryPodIsCountedOnce", "controller/job/testdata/deleted.txt"]
    - number: "17.2"
      says: The number of active pods never exceeds parallelism or the completions that are still missing. A pod that is being deleted is replaced at once, or with podReplacementPolicy Failed when it has ended.
      source: pkg/controller/job/job_controller.go:manageJob
      tests: ["controller/job:TestEveryPodIsCountedOnce", "controller/job/testdata/parallel.txt", "controller/job/testdata/pod-deleted.txt", "controller/job/testdata/pod-deleted-failed-only.txt"]
    - number: "17.3"
      says: After a failure the next pod waits 10 s, 20 s and so on up to 10 min. More failures than backoffLimit, or with OnFailure more restarts, fail the Job.
      source: pkg/controller/job/backoff_utils.go:getRemainingTimeForFailuresCount
      tests: ["controller/job/testdata/backoff.txt", "controller/job:TestTooManyRestarts"]
    - number: "17.4"
      says: A Job that exceeds its activeDeadlineSeconds fails; a suspended one has no pods; a finished one is deleted after its ttlSecondsAfterFinished.
      source: pkg/controller/job/job_controller.go:syncJob
      tests: ["controller/job/testdata/deadline.txt", "controller/job/testdata/suspended.txt", "controller/job/testdata/completes.txt", "sim/internal/world:TestTasksEnd"]
    - number: "17.5"
      says: If a CronJob missed several starts, it makes up only for the latest, unless startingDeadlineSeconds have passed since then; more than a hundred cause a warning.
      source: pkg/controller/cronjob/utils.go:mostRecentScheduleTime
      tests: ["controller/cronjob/testdata/late.txt", "controller/cronjob/testdata/many-missed.txt", "controller/cronjob/testdata/rescheduled.txt", "controller/cronjob:TestNoSuchDay"]
    - number: "17.6"
      says: If a Job is still running at the next start, concurrencyPolicy decides whether another one is created, none, or one that replaces it.
      source: pkg/controller/cronjob/cronjob_controllerv2.go:syncCronJob
      tests: ["controller/cronjob/testdata/allow.txt", "controller/cronjob/testdata/forbid.txt", "controller/cronjob/testdata/replace.txt", "controller/cronjob:TestJobsOfACronJob"]
    - number: "17.7"
      says: Three successful Jobs and one failed Job are kept, unless the CronJob says otherwise.
      source: pkg/controller/cronjob/cronjob_controllerv2.go:cleanupFinishedJobs
      tests: ["controller/cronjob/testdata/hourly.txt", "controller/cronjob/testdata/fails.txt"]
    - number: "17.8"
      says: Defaults are filled in, and invalid values are rejected with Kubernetes' messages; a Job's selector is its own UID and cannot change.
      source: pkg/apis/batch/validation/validation.go:ValidateJobCreate
      tests: ["controller/store:TestJobsAreDefaulted", "controller/store:TestMessagesOfJobs", "controller/store:TestJobsKeepTheirSelector", "controller/store:TestMessagesOfCronJobs"]
    - number: "17.9"
      says: kubectl create job --from runs the Job of a CronJob at once. The CronJob owns it, but does not control it.
      source: k8s.io/kubectl pkg/cmd/create/create_job.go:createJobFromCronJob
      tests: ["controller/kubectl/testdata/create-job.txtar"]
    - number: "17.10"
      says: The first rule of a podFailurePolicy that matches a failed pod decides whether the failure counts, or ends the Job.
      source: pkg/controller/job/pod_failure_policy.go:matchPodFailurePolicy
      tests: ["controller/job:TestPodFailurePolicy"]

- number: "18"
  name: deployments
  title: ReplicaSets, Deployments and DaemonSets
  rules:
    - number: "18.1"
      says: "A ReplicaSet keeps its number of pods: one that is being deleted no longer counts, and there is no sync until the cache contains the controller's own writes."
      source: pkg/controller/replicaset/replica_set.go:syncReplicaSet
      tests: ["controller/workload:TestReplicaSetKeepsItsNumber"]
    - number: "18.2"
      says: Pods are created in batches of 1, 2, 4 and so on; a batch in which one fails is the last, and its first error is the ReplicaSet's condition ReplicaFailure, which the Deployment repeats.
      source: pkg/controller/replicaset/replica_set.go:slowStartBatch, pkg/controller/deployment/progress.go:getReplicaFailures
      tests: ["controller/workload:TestPodsAreCreatedInGrowingBatches", "controller/workload:TestTheFirstErrorOfABatch", "controller/workload:TestADeploymentShowsWhyPodsAreMissing"]
    - number: "18.3"
      says: "Surplus pods are deleted in this order: without a node, pending, not Ready, with the lowest deletion cost, with the most others of the same Deployment on their node, younger by a power of two, restarted more often."
      source: pkg/controller/controller_utils.go:ActivePodsWithRanks.Less
      tests: ["controller/workload:TestLeastMissedPodsGoFirst"]
    - number: "18.4"
      says: A Deployment has a ReplicaSet for each template, and replaces the pods so that there are never more than maxSurge too many or maxUnavailable too few; if both come to 0, one may be missing.
      source: pkg/controller/deployment/rolling.go:rolloutRolling
      tests: ["controller/workload:TestDeploymentRollsOver", "controller/workload:TestFencesAreNeverBothNone"]
    - number: "18.5"
      says: With Recreate, the new pods are created when all old ones are gone.
      source: pkg/controller/deployment/recreate.go:rolloutRecreate
      tests: ["controller/workload:TestDeploymentRecreates"]
    - number: "18.6"
      says: A paused Deployment can be scaled but is not updated, and its progress deadline counts from the moment it is resumed; revisionHistoryLimit sets how many old ReplicaSets are kept.
      source: pkg/controller/deployment/sync.go:sync, checkPausedConditions, cleanupDeployment
      tests: ["controller/workload:TestDeploymentScalesPausesAndForgets", "controller/workload:TestAPauseStopsTheDeadline"]
    - number: "18.7"
      says: A DaemonSet has a pod on each node that its selector, affinity and tolerations allow, including cordoned and silent ones. NoSchedule keeps new pods away, NoExecute evicts existing ones.
      source: pkg/controller/daemon/daemon_controller.go:nodeShouldRunDaemonPod
      tests: ["controller/workload:TestDaemonSetHasAPodOnEachNodeThatFits"]
    - number: "18.8"
      says: For the pods of a Deployment, a budget uses the Deployment's replicas. For the pods of a DaemonSet, the expected number cannot be derived from the owner.
      source: pkg/controller/disruption/disruption.go:getPodDeployment
      tests: ["controller/disruption:TestScaleOfADeployment"]
    - number: "18.9"
      says: Defaults are filled in, and invalid values are rejected with Kubernetes' messages; selectors cannot change.
      source: pkg/apis/apps/validation/validation.go:ValidateDeploymentSpec
      tests: ["controller/store:TestDeploymentsAreDefaulted", "controller/store:TestMessagesOfDeployments"]
    - number: "18.10"
      says: A Deployment that is scaled during a rollout scales each ReplicaSet in proportion to its size.
      source: pkg/controller/deployment/sync.go:scale
      tests: ["controller/workload:TestScalingDuringARolloutKeepsTheProportions"]
    - number: "18.11"
      says: The present ReplicaSet has the highest revision and the annotations of its Deployment, such as the change cause.
      source: pkg/controller/deployment/util/deployment_util.go:SetNewReplicaSetAnnotations
      tests: ["controller/workload:TestRevisionsAreRemembered"]
    - number: "18.12"
      says: ReplicaSets and Deployments adopt what matches their selector and has no controller, and release what no longer matches.
      source: pkg/controller/controller_ref_manager.go:ClaimObject
      tests: ["controller/workload:TestLabelsReleaseAndAdoptPods", "controller/workload:TestADeploymentAdoptsWhatAnotherLeft"]
    - number: "18.13"
      says: With maxSurge, a node keeps its old DaemonSet pod until the new one is available.
      source: pkg/controller/daemon/update.go:rollingUpdate
      tests: ["controller/workload:TestASurgeOfADaemonSet"]
    - number: "18.14"
      says: A node on which the pods of a DaemonSet fail gets a new one after 1 s, 2 s, 4 s and so on up to 15 min.
      source: pkg/controller/daemon/daemon_controller.go:podsShouldBeOnNode
      tests: ["controller/workload:TestFailedDaemonPodsAreReplacedMoreAndMoreSlowly"]
    - number: "18.15"
      says: Each template of a DaemonSet has a revision; one that is used again gets the highest number.
      source: pkg/controller/daemon/update.go:constructHistory
      tests: ["controller/workload:TestRevisionsOfADaemonSet"]

- number: "19"
  name: admission
  title: Admission
  rules:
    - number: "19.1"
      says: A pod whose ServiceAccount does not exist is rejected; the account "default" always exists.
      source: plugin/pkg/admission/serviceaccount/admission.go:Admit
      tests: ["controller/store:TestPodsNeedTheirServiceAccount"]
    - number: "19.2"
      says: A pod gets the priority and the preemptionPolicy of its PriorityClass, or of the default one; it is rejected if the class does not exist. Names that begin with "system-" and the highest values are reserved for Kubernetes.
      source: plugin/pkg/admission/priority/admission.go:admitPod, pkg/apis/scheduling/validation/validation.go:ValidatePriorityClass
      tests: ["controller/store:TestPodsHaveThePriorityOfTheirClass"]
    - number: "19.3"
      says: A ResourceQuota rejects whatever exceeds it, and pods whose containers do not set the resources that it counts. New objects are charged at once; deleted ones are credited when the quota's controller has recounted.
      source: staging/apiserver pkg/admission/plugin/resourcequota/controller.go:CheckRequest, pkg/quota/v1/evaluator/core/pods.go:Constraints
      tests: ["controller/store:TestQuotasRefuseWhatDoesNotFit", "controller/resourcequota:TestRoomComesBack"]
    - number: "19.4"
      says: A LimitRange sets missing requests and limits of containers, and rejects pods and claims outside its bounds.
      source: plugin/pkg/admission/limitranger/admission.go:PodMutateLimitFunc, PodValidateLimitFunc
      tests: ["controller/store:TestLimitRangesFillInAndRefuse"]
    - number: "19.5"
      says: The error for a forbidden change of a pod or a claim lists the fields that can be changed, and the difference.
      source: pkg/apis/core/validation/validation.go:ValidatePodUpdate
      tests: ["controller/store:TestMessagesOfPodUpdates", "controller/store:TestDifference"]
    - number: "19.6"
      says: A namespace that is deleted becomes Terminating, and no new object is created in it. default, kube-system and kube-public cannot be deleted.
      source: pkg/registry/core/namespace/storage/storage.go:Delete; k8s.io/apiserver pkg/admission/plugin/namespace/lifecycle/admission.go:Admit
      tests: ["controller/namespace:TestDeletion", "controller/namespace:TestSomeNamespacesStay"]
    - number: "19.7"
      says: After 5 s the namespace controller deletes the pods, then everything else, and lets the namespace go when nothing is left. Its conditions say what remains.
      source: pkg/controller/namespace/deletion/namespaced_resources_deleter.go:deleteAllContent
      tests: ["controller/namespace:TestDeletion"]
    - number: "19.8"
      says: The specs of ResourceQuotas and LimitRanges are validated, and the scopes of a quota cannot be changed.
      source: pkg/apis/core/validation/validation.go:ValidateResourceQuotaUpdate, ValidateLimitRange
      tests: ["controller/store:TestMessagesOfQuotasAndLimitRanges", "controller/store:TestScopesOfAQuotaStay"]
    - number: "19.9"
      says: A pod with a scheduling gate has the condition PodScheduled with the reason SchedulingGated.
      source: pkg/registry/core/pod/strategy.go:applySchedulingGatedCondition
      tests: ["controller/store:TestAGatedPodSaysSo"]
    - number: "19.10"
      says: An object that belongs to no namespace loses the one that it names, before it is validated.
      source: staging/apiserver/pkg/registry/rest/meta.go:EnsureObjectNamespaceMatchesRequestNamespace
      tests: ["scenarios/lang:TestWarningsOfManyObjects"]
    - number: "19.11"
      says: If the API server refuses some objects, `kubectl apply` creates the others. It reads a file up to the first document that it cannot read.
      source: kubernetes/kubectl pkg/cmd/apply/apply.go:Run, kubernetes/cli-runtime pkg/resource/visitor.go:StreamVisitor
      tests: ["sim/check:TestRefused"]

- number: "20"
  name: machines
  title: Machines that are shut down, added and removed
  rules:
    - number: "20.1"
      says: With a shutdownGracePeriod, the kubelet terminates its pods before the machine goes down, lowest priority first, each group until its volumes are unmounted or its time is over. Kubernetes' default is none, and then no pod is terminated.
      source: pkg/kubelet/nodeshutdown/nodeshutdown_manager.go:killPods, groupByPriority
      tests: ["controller/kubelet:TestGracefulShutdown", "controller/kubelet:TestNoGracefulShutdownByDefault", "sim/internal/world:TestGracefulShutdown"]
    - number: "20.2"
      says: In the meantime the node is not Ready ("node is shutting down"), and new pods fail with the reason NodeShutdown.
      source: pkg/kubelet/nodeshutdown/nodeshutdown_manager_linux.go:ShutdownStatus, Admit
      tests: ["controller/kubelet:TestGracefulShutdown"]
    - number: "20.3"
      says: The node's status is not updated for volumes that are unmounted during the shutdown, so they count as in use until the next heartbeat, or for six minutes.
      source: pkg/kubelet/nodeshutdown/nodeshutdown_manager_linux.go:processShutdownEvent
      tests: ["controller/kubelet:TestShutdownReportsVolumesLate"]
    - number: "20.4"
      says: Every 5 s the cloud controller deletes the Nodes that are not Ready and whose machine no longer exists, and taints those whose machine is off.
      source: staging/cloud-provider controllers/nodelifecycle/node_lifecycle_controller.go:MonitorNodes
      tests: ["controller/cloudnode:TestNodesFollowTheirMachines", "sim/internal/world:TestDeletedMachine", "sim/internal/world:TestPowerOff"]
    - number: "20.5"
      says: The cluster autoscaler checks every 10 s, and adds as many nodes of one group as the unschedulable pods would fill.
      source: kubernetes/autoscaler cluster-autoscaler/FAQ.md, "How does scale-up work?"
      tests: ["controller/addon/autoscaler:TestGrows", "sim/internal/world:TestAutoscale"]
    - number: "20.6"
      says: "It removes nodes that have not been needed for 10 min: empty ones together, others one at a time, by evicting their pods."
      source: kubernetes/autoscaler cluster-autoscaler/FAQ.md, "How does scale-down work?"
      tests: ["controller/addon/autoscaler:TestShrinks", "controller/addon/autoscaler:TestGivesUp"]
    - number: "20.7"
      says: "Budgets that allow no disruption, local storage, safe-to-evict: false and pods without a controller prevent the removal of a node."
      source: kubernetes/autoscaler cluster-autoscaler/FAQ.md, "What types of pods can prevent CA from removing a node?"
      tests: ["controller/addon/autoscaler:TestKeeps"]
    - number: "20.8"
      says: The autoscaler removes a node at or below half of its CPU and memory whose pods fit elsewhere. One that cannot be emptied is looked at again after 5 min; one that is not Ready goes after 20 min.
      source: kubernetes-sigs/cluster-autoscaler pkg/core/scaledown/planner/planner.go:categorizeNodes, eligibility/eligibility.go, unneeded/nodes.go
      tests: ["controller/addon/autoscaler:TestKeeps", "controller/addon/autoscaler:TestRecheck", "controller/addon/autoscaler:TestRemovesBrokenNodes"]
    - number: "20.9"
      says: "A drain is given up if a budget refuses for 2 min, or if pods do not end within 10 min 30 s: then the node stays."
      source: kubernetes-sigs/cluster-autoscaler pkg/core/scaledown/actuation/drain.go
      tests: ["controller/addon/autoscaler:TestGivesUp"]

- number: "21"
  name: memory
  title: Memory
  rules:
    - number: "21.1"
      says: A container that exceeds its memory limit is killed with exit code 137 and the reason OOMKilled, and is restarted as after any other end.
      source: pkg/kubelet/kuberuntime/kuberuntime_container_linux.go:generateLinuxContainerResources
      tests: ["sim/internal/world:TestMemoryLimit", "controller/kubelet/testdata/out-of-memory.txt", "sim/internal/world/testdata/memory-limit.bug.txt"]
    - number: "21.2"
      says: The kubelet checks every 10 s whether 100Mi of memory are available. That amount is not allocatable, so pods within their requests never cause memory pressure.
      source: pkg/kubelet/eviction/defaults_linux.go:DefaultEvictionHard, pkg/kubelet/cm/node_container_manager_linux.go:getNodeAllocatableAbsolute
      tests: ["controller/kubelet:TestMemoryLooks", "controller/kubelet:TestMemoryPressure", "sim/internal/world:TestMemoryPressure"]
    - number: "21.3"
      says: It evicts one pod, waits up to 30 s for it to end, and checks again at once.
      source: pkg/kubelet/eviction/eviction_manager.go:synchronize, waitForPodsCleanup
      tests: ["controller/kubelet:TestEvictionsFollowEachOther"]
    - number: "21.4"
      says: Pods without a sandbox are evicted first, then those that use more than they request. Among these, lower priority comes first, then the larger excess over the request. Critical pods are not evicted.
      source: pkg/kubelet/eviction/helpers.go:rankMemoryPressure
      tests: ["controller/kubelet:TestEvictionOrder", "sim/internal/world/testdata/noisy-neighbour.cure.txt"]
    - number: "21.5"
      says: The node has the condition MemoryPressure until 5 min after memory was last short. Until then it is tainted, and its kubelet rejects BestEffort pods that do not tolerate the taint.
      source: pkg/kubelet/eviction/eviction_manager.go:Admit, pkg/kubelet/nodestatus/setters.go:MemoryPressureCondition
      tests: ["controller/kubelet:TestMemoryPressure", "sim/internal/world:TestMemoryPressure"]
    - number: "21.6"
      says: "If the pods use up all memory before the kubelet checks, the kernel kills the process with the highest score: its memory use plus its oom_score_adj, which the kubelet derives from the pod's QoS class and requests."
      source: pkg/kubelet/qos/policy.go:GetContainerOOMScoreAdjust
      tests: ["controller/kubelet:TestOOMScoreAdjust", "sim/internal/world:TestNodeOutOfMemory"]

- number: "22"
  name: autoscalers
  title: HorizontalPodAutoscalers
  rules:
    - number: "22.1"
      says: Every 15 s the replicas are adjusted in proportion to what the pods use, relative to their requests or as an average value. Within 10 % of the target nothing changes; since 1.35 an autoscaler can set its own tolerance.
      source: pkg/controller/podautoscaler/replica_calculator.go:GetResourceReplicas, calcPlainMetricReplicas
      tests: ["controller/podautoscaler:TestReplicasFollowUse", "sim/internal/world:TestAutoscaledByMemory"]
    - number: "22.2"
      says: "Pods without metrics, and those that have not started, dampen a change: they count as idle when scaling up, and as fully used when scaling down."
      source: pkg/controller/podautoscaler/replica_calculator.go:groupPods
      tests: ["controller/podautoscaler:TestUnmeasuredPodsHoldBack"]
    - number: "22.3"
      says: The replicas are reduced only if no recommendation of the last 5 min was higher. They at most double at a time, or grow to four.
      source: pkg/controller/podautoscaler/horizontal.go:stabilizeRecommendation, calculateScaleUpLimit
      tests: ["controller/podautoscaler:TestScaleDownIsStabilized", "controller/podautoscaler:TestReplicasFollowUse"]
    - number: "22.4"
      says: behavior replaces these limits with windows and policies for each direction.
      source: pkg/controller/podautoscaler/horizontal.go:normalizeDesiredReplicasWithBehaviors
      tests: ["controller/podautoscaler:TestBehavior"]
    - number: "22.5"
      says: Without metrics the autoscaler reports FailedGetResourceMetric and changes nothing, except to stay within minReplicas and maxReplicas. If only some metrics are available, they can raise the number of replicas but not lower it. A workload with no replicas is left alone.
      source: pkg/controller/podautoscaler/horizontal.go:reconcileAutoscaler, computeReplicasForMetrics
      tests: ["controller/podautoscaler:TestWithoutMetrics", "controller/podautoscaler:TestSomeMetricsFail"]
    - number: "22.6"
      says: Objects without a scale subresource are not scaled, and neither are pods that two autoscalers select.
      source: pkg/controller/podautoscaler/horizontal.go:scaleForResourceMappings, validateAndParseSelector
      tests: ["controller/podautoscaler:TestTargets", "controller/podautoscaler:TestAmbiguousSelector"]
    - number: "22.7"
      says: Defaults are filled in, and invalid values are rejected with Kubernetes' messages; an object of autoscaling/v1 is treated as one of v2.
      source: pkg/apis/autoscaling/v2/defaults.go:SetDefaults_HorizontalPodAutoscaler, pkg/apis/autoscaling/validation/validation.go:validateHorizontalPodAutoscalerSpec
      tests: ["controller/store:TestAutoscalersAreDefaulted", "controller/store:TestMessagesOfAutoscalers", "scenarios/lang:TestAutoscalers"]

- number: "23"
  name: claims-from-a-copy
  title: Claims from a copy
  note: The provisioner is kubernetes-csi/external-provisioner v6.3.
  rules:
    - number: "23.1"
      says: dataSource and dataSourceRef mirror each other and cannot be changed later.
      source: pkg/api/persistentvolumeclaim/util.go:NormalizeDataSources, pkg/apis/core/validation/validation.go:ValidatePersistentVolumeClaimSpec
      tests: ["controller/store:TestDataSourcesMirrorEachOther", "controller/store:TestDataSourcesAreImmutable", "controller/store:TestMessagesOfDataSources"]
    - number: "23.2"
      says: A dataSource is dropped without an error, and the volume is empty, unless it is a PersistentVolumeClaim, or a VolumeSnapshot with its apiGroup. So is a dataSourceRef that names a namespace.
      source: pkg/api/persistentvolumeclaim/util.go:EnforceDataSourceBackwardsCompatibility, DropDisabledFields
      tests: ["controller/store:TestDataSourcesMirrorEachOther", "scenarios/lang:TestDataSourcesWithoutEffect"]
    - number: "23.3"
      says: The provisioner copies only a snapshot that exists, is bound, belongs to the class's driver, is ready, is not larger than the request and has the claim's volumeMode. Otherwise the claim stays Pending with an event ProvisioningFailed, and the provisioner tries again after 1 s, 2 s, 4 s and so on up to 5 min.
      source: external-provisioner pkg/controller/controller.go:getSnapshotSource
      tests: ["controller/volumebinding:TestRestoresASnapshot", "controller/volumebinding:TestSnapshotsThatCannotBeRestored", "controller/volumebinding:TestSnapshotWithAnotherMode"]
    - number: "23.4"
      says: The source of a clone has to be Bound, in the same namespace, of the same driver and volumeMode, not being deleted, and its request not larger than that of the clone. A volume that belongs to a zone can be cloned only there.
      source: external-provisioner pkg/controller/controller.go:getPVCSource; kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/gce-pd-csi-driver/controller.go:CreateVolume
      tests: ["controller/volumebinding:TestClonesAClaim", "controller/volumebinding:TestClaimsThatCannotBeCloned"]
    - number: "23.5"
      says: While a claim waits for a copy that has begun, its source cannot be deleted. A snapshot that is deleted before that cannot be copied any more; with late binding that means before a pod uses the claim.
      source: external-provisioner pkg/controller/controller.go:setSnapshotFinalizer, setCloneFinalizer, clone_controller.go:syncClaim, snapshot_finalizer_controller.go:sweepOrphanedFinalizers
      tests: ["controller/volumebinding:TestSnapshotIsDeletedWhileClaimsWait", "controller/volumebinding:TestAClaimIsKeptForItsClones", "controller/volumebinding:TestASnapshotIsKeptForItsClaims"]
    - number: "23.6"
      says: If the storage copies for longer than 10 s, the provisioner reports DeadlineExceeded, and a later attempt finds the finished volume.
      source: external-provisioner pkg/controller/controller.go:checkError
      tests: ["controller/volumebinding:TestCopyingTakesLong"]
    - number: "23.7"
      says: "For any other kind of data source the provisioner does nothing: a volume populator has to fill the claim."
      source: external-provisioner pkg/controller/controller.go:prepareProvision
      tests: ["controller/volumebinding:TestPopulators"]
    - number: "23.8"
      says: An ordinal of a set gets a restored claim by its name. The database in it opens its files as after a loss of power, also if a Lease or other members know of something newer.
      source: pkg/controller/statefulset/stateful_pod_control.go:createPersistentVolumeClaims
      tests: ["sim/internal/world:TestARestoredDatabase"]
    - number: "23.9"
      says: While a set wants a pod, it makes a missing claim itself, with an empty volume, and one that is created later meets AlreadyExists.
      source: pkg/controller/statefulset/stateful_set_control.go:processReplica
      tests: ["sim/internal/world/testdata/restore-under-a-running-set.bug.txt"]
    - number: "23.10"
      says: A data source in volumeClaimTemplates applies to every ordinal, also to those of a later scale-up.
      source: pkg/controller/statefulset/stateful_set_utils.go:getPersistentVolumeClaims
      tests: ["sim/internal/world/testdata/snapshot-in-the-claim-template.bug.txt"]
    - number: "23.11"
      says: A copy of an XFS file system is not mounted on a node that has mounted the original, unless the volume has the mount option nouuid.
      source: fs/xfs/xfs_mount.c:xfs_uuid_mount of Linux; container-storage-interface/spec issue 482
      tests: ["sim/internal/world/testdata/xfs-copy-does-not-mount.bug.txt", "controller/kubelet/testdata/volume-does-not-mount.txt"]

- number: "24"
  name: velero
  title: Velero
  note: The server is vmware-tanzu/velero v1.18.3.
  rules:
    - number: "24.1"
      says: One backup runs at a time, and the others wait in the order in which they were created. Its phases are New, Queued, ReadyToStart, InProgress, WaitingForPluginOperations, Finalizing and Completed. With errors it becomes PartiallyFailed; warnings change nothing.
      source: pkg/controller/backup_queue_controller.go, backup_controller.go:Reconcile, backup_finalizer_controller.go
      tests: ["controller/addon/velero/testdata/snapshots.txt", "controller/addon/velero/testdata/hooks.txt", "controller/addon/velero/testdata/files.txt"]
    - number: "24.2"
      says: A backup or a restore fails its validation while its location is unavailable.
      source: pkg/controller/backup_controller.go:prepareBackupRequest, restore_controller.go:validateAndComplete
      tests: ["controller/addon/velero/testdata/bucket-away.txt"]
    - number: "24.3"
      says: Volumes are cut one after the other. The server looks for the handle of a snapshot every 5 s, for up to 10 min.
      source: pkg/util/csi/volume_snapshot.go:WaitUntilVSCHandleIsReady
      tests: ["controller/addon/velero/testdata/snapshots.txt"]
    - number: "24.4"
      says: When a backup ends, its VolumeSnapshots are deleted, and their data stays, whatever the policy of the class.
      source: pkg/util/csi/volume_snapshot.go:DeleteReadyVolumeSnapshot
      tests: ["controller/addon/velero/testdata/snapshots.txt"]
    - number: "24.5"
      says: A hook may take 30 s. If one with the error mode Fail fails before the backup of its pod, the pod is left out and its later hooks do not run, but its volumes are backed up. Without a mode the pod is backed up all the same, although the manual calls Fail the default. A timeout that cannot be read is a warning, and 30 s hold.
      source: internal/hook/item_hook_handler.go:HandleHooks, getPodExecHookFromAnnotations, pkg/backup/backup.go:backupItemBlock
      tests: ["controller/addon/velero/testdata/hooks.txt"]
    - number: "24.6"
      says: If the files of a volume are to be copied, it gets no snapshot. If its pod does not run, that is only a warning, and nothing is copied.
      source: internal/volumehelper/volume_policy_helper.go:ShouldPerformSnapshot, pkg/podvolume/backupper.go:BackupPodVolumes
      tests: ["controller/addon/velero/testdata/files.txt"]
    - number: "24.7"
      says: Volumes, claims and pods are restored before their set, and without owner references, so the set adopts its pods. Finished pods and Jobs are not restored, nor is any status.
      source: pkg/cmd/server/config/config.go:defaultRestorePriorities, pkg/restore/restore.go:resetMetadata, isCompleted
      tests: ["controller/addon/velero/testdata/elsewhere.txt"]
    - number: "24.8"
      says: An object that exists is not changed, and the restore is Completed, with a warning if the object differs. With existingResourcePolicy update it is patched, but the data of a volume never changes.
      source: pkg/restore/restore.go:restoreItem, processUpdateResourcePolicy
      tests: ["controller/addon/velero/testdata/over-existing.txt"]
    - number: "24.9"
      says: A claim with a snapshot gets it as its data source. Without a copy it gets an empty volume if the old one had the policy Delete. With Retain the old PersistentVolume is restored, unless it still exists.
      source: pkg/restore/restore.go:restoreItem, pkg/restore/actions/csi/pvc_action.go:Execute
      tests: ["controller/addon/velero/testdata/elsewhere.txt", "controller/addon/velero/testdata/retained.txt"]
    - number: "24.10"
      says: The server checks every minute whether a schedule is due. It skips a run while an earlier backup of the schedule is New or InProgress, and does not make up for missed runs.
      source: pkg/controller/schedule_controller.go:Reconcile
      tests: ["controller/addon/velero/testdata/schedule.txt"]
    - number: "24.11"
      says: Expired backups are deleted once an hour, with their snapshots and restores. By default a backup expires after 30 days.
      source: pkg/controller/gc_controller.go:Reconcile, backup_deletion_controller.go
      tests: ["controller/addon/velero/testdata/schedule.txt"]
    - number: "24.12"
      says: Claims with the same value of the label velero.io/volume-group are cut at one instant, between the hooks of all their pods.
      source: pkg/backup/actions/csi/pvc_action.go:getVolumeSnapshotReference, pkg/itemblock/actions/pvc_action.go:getGroupedPVCs
      tests: ["controller/addon/velero/testdata/group.txt"]
    - number: "24.13"
      says: A data mover copies the snapshots to the bucket, and deletes them. To restore, it fills a volume for a claim of its own, and hands that over to the restored claim.
      source: pkg/exposer/generic_restore.go:RebindVolume
      tests: ["controller/addon/velero/testdata/moved.txt"]
    - number: "24.14"
      says: Files are restored only into the very pod that the restore has created. If that is gone, the restore waits until its timeout.
      source: vmware-tanzu/velero pkg/podvolume/restorer.go:RestorePodVolumes, pkg/controller/pod_volume_restore_controller.go:shouldProcess
      tests: ["controller/addon/velero:TestTranscripts"]
    - number: "24.15"
      says: Files are copied only while a pod that has mounted them is backed up. A backup of claims without pods has none, and no restore of it brings them back.
      source: pkg/backup/item_backupper.go:backupItemInternal
      tests: ["sim/rehearse:TestVeleroSaysWhy"]

- number: "25"
  name: disk-speed
  title: Disk speed
  rules:
    - number: "25.1"
      says: A StorageClass chooses the type of disk by its parameters, and with some types buys operations and bytes a second. What is outside of the type's range is capped.
      source: github.com/kubernetes-sigs/aws-ebs-csi-driver docs/parameters.md; github.com/kubernetes-sigs/azuredisk-csi-driver docs/driver-parameters.md
      tests: ["volume:TestSpeedOf"]
    - number: "25.2"
      says: A gp2 volume earns 3 operations a second for each GiB. It does 3,000 a second while it has credits, of which it gets 5.4 million at first.
      source: "AWS: Amazon EBS volume types"
      tests: ["volume:TestCredits", "sim/internal/world:TestCreditsRunOut"]
    - number: "25.3"
      says: All users of a disk share what it does.
      source: "AWS: Amazon EBS volume types"
      tests: ["volume:TestUsersShareADisk", "sim/internal/world:TestDumpSharesTheDisk"]
    - number: "25.4"
      says: A volume that was made from a snapshot can be used at once, and is slow until it has fetched all blocks. Only volumeInitializationRate promises how fast that is; otherwise 50 MiB a second are assumed.
      source: "AWS: Initialize Amazon EBS volumes; github.com/kubernetes-sigs/aws-ebs-csi-driver docs/parameters.md"
      tests: ["volume:TestBlocksOfASnapshotAreFetched", "sim/internal/world:TestRestoredVolumesAreSlowAtFirst"]
    - number: "25.5"
      says: A volume that grows gets the speed of its new size, but no new credits.
      source: "AWS: Amazon EBS volume types"
      tests: ["volume:TestGrownDisk", "sim/internal/world:TestGrownVolumesAreFaster"]

- number: "26"
  name: raft-copies
  title: Copies of Raft data
  note: The source is hashicorp/raft v1.7.3.
  rules:
    - number: "26.1"
      says: A leader can replace the data of its cluster. The members stay the same, the log goes on after the index of the copy, and followers get the data as a snapshot.
      source: api.go:Restore, raft.go:restoreUserSnapshot
      tests: ["raftnode:TestRestore", "raftnode:TestFollowersDoNotRestore"]
    - number: "26.2"
      says: Two entries with the same index and term count as the same entry. So a follower keeps its own entries if a term has had two leaders, as it can after a restore of volumes that were cut at different times.
      source: raft.go:appendEntries
      tests: ["scenarios/raft-snapshots-one-by-one.yaml"]
    - number: "26.3"
      says: Volumes that were cut at one instant are restored as after a loss of power.
      source: kubernetes-csi/external-snapshotter pkg/common-controller/groupsnapshot_controller_helper.go:createGroupSnapshotContent
      tests: ["sim/internal/world:TestAGroupSnapshotRestoresRaft"]
    - number: "26.4"
      says: A recovery with peers.json takes all entries of the log as committed, and replaces the list of members.
      source: api.go:RecoverCluster
      tests: ["scenarios/peers-json-loses-writes.yaml", "scenarios/restored-raft-keeps-its-members.yaml"]

- number: "27"
  name: backup-jobs
  title: Backup jobs
  rules:
    - number: "27.1"
      says: A pipeline has the exit code of its last command, unless pipefail is set. So a dump that fails before gzip leaves an empty file, and its Job is Complete.
      source: "GNU Bash manual: Pipelines"
      tests: ["sim/internal/script:TestStatus", "sim/internal/world/testdata/backup-empty-file.bug.txt"]
    - number: "27.2"
      says: mysqldump and pg_dump copy the state of their start; pg_basebackup and mongodump --oplog that of their end.
      source: "MySQL manual: mysqldump; PostgreSQL manual: Continuous Archiving; MongoDB manual: mongodump"
      tests: ["sim/internal/world:TestRestorePoints"]
    - number: "27.3"
      says: Without --single-transaction, mysqldump locks all tables until it ends.
      source: "MySQL manual: mysqldump, --lock-tables"
      tests: ["sim/internal/world:TestDumpLocksTables"]
    - number: "27.4"
      says: A dump of a replica is as old as the replica.
      source: "MySQL manual: mysqldump, --dump-replica"
      tests: ["sim/internal/world/testdata/backup-of-a-lagging-replica.bug.txt"]
    - number: "27.5"
      says: The output of mysqldump deletes each table before it fills it, so writes since the dump are gone, and replicas repeat each step. That of pg_dump does so only with --clean.
      source: "MySQL manual: mysqldump, --add-drop-table; PostgreSQL manual: pg_dump"
      tests: ["sim/internal/world/testdata/restore-into-the-running-set.bug.txt", "sim/internal/world:TestDumpThatKeepsTables"]
    - number: "27.6"
      says: "Recovery begins with the newest full copy before the target, and repeats the log from its position. At a gap it ends: without a target the database opens, with a later one it refuses."
      source: xlogrecovery.c:PerformWalRecovery of PostgreSQL
      tests: ["sim/internal/world/testdata/archive-with-a-gap.bug.txt", "sim/internal/world/testdata/archive-with-a-gap.target.txt", "sim/internal/world/testdata/archive-with-a-gap.cure.txt"]
    - number: "27.7"
      says: A log segment is archived when archive_timeout is over and something was written. Segments of 16 MB that cannot be archived stay on the volume. When it is full, PostgreSQL ends, and stays offline until there is room; MySQL waits for room. Neither has lost a write.
      source: "PostgreSQL manual: Continuous Archiving; MySQL manual: How MySQL Handles a Full Disk"
      tests: ["sim/internal/world:TestVolumeFullOfLog", "sim/internal/world/testdata/archive-password-expired.bug.txt"]
    - number: "27.8"
      says: The log of a recovered server begins at the start, and replaces files of the same name in the archive.
      source: "MySQL manual: mysqlbinlog, --result-file"
      tests: ["sim/internal/world/testdata/archive-of-two-clusters.bug.txt"]
    - number: "27.9"
      says: "A dump made without --databases or --all-databases does not name its database. Without a name on its command line, mysql refuses it: ERROR 1046."
      source: "MySQL manual: mysqldump, --databases"
      tests: ["sim/internal/world:TestLoadNamesTheDatabase"]
    - number: "27.10"
      says: PostgreSQL deletes no database to which clients are connected, unless it is told to with FORCE.
      source: postgres src/backend/commands/dbcommands.c:dropdb
      tests: ["sim/internal/world:TestOtherDatabases"]
    - number: "27.11"
      says: "`mysqladmin drop` asks first, and takes no answer for a no."
      source: mysql client/mysqladmin.cc:drop_db
      tests: ["sim/internal/world:TestOtherDatabases"]
    - number: "27.12"
      says: Nothing can be restored into a database that was deleted and not created again, and one that exists cannot be created.
      source: postgres src/backend/utils/init/postinit.c:InitPostgres, src/backend/commands/dbcommands.c:createdb
      tests: ["sim/internal/world:TestOtherDatabases", "sim/why:TestCorrections"]
    - number: "27.13"
      says: A file has the time of its last write. gzip, mv and cp -p keep it, and the AWS client gives a file that it fetches the time of the object.
      source: gzip(1); aws-cli awscli/customizations/s3/subscribers.py:ProvideLastModifiedTimeSubscriber
      tests: ["sim/internal/script:TestTimesOfFiles", "sim/internal/script:TestAsRealShells"]
    - number: "27.14"
      says: A standby of PostgreSQL cancels queries that hold up replay for 30 s. That is said, not simulated.
      source: "PostgreSQL manual: Hot Standby, Handling Query Conflicts"
      tests: ["sim/internal/script:TestDumpOfAStandby"]
    - number: "27.15"
      says: pg_dump connects to the database with the name of the user if it is told none.
      source: "PostgreSQL manual: libpq, Connection Parameters"
      tests: ["sim/internal/world:TestDumpWithoutTheNameOfItsDatabase"]
    - number: "27.16"
      says: "An option whose value is optional has one only behind `=`: `--archive` of mongodump and mongorestore, `--set-gtid-purged` of mysqldump."
      source: mongodb/mongo-tools mongodump/options.go, mongorestore/options.go; mysql client/mysqldump.cc
      tests: ["sim/internal/world:TestOptionsWithoutTheirValue"]
    - number: "27.17"
      says: mysqldump adds the GTIDs of a server with `gtid_mode=ON` to its dump. A server that has executed them refuses that (error 3546), and so does group replication (3911).
      source: "MySQL manual: mysqldump, --set-gtid-purged; mysql client/mysqldump.cc:process_set_gtid_purged"
      tests: ["sim/internal/world:TestToolsThatServersRefuse"]
    - number: "27.18"
      says: "`mongodump --oplog` fails if the server belongs to no replica set."
      source: mongodb/mongo-tools mongodump/oplog_dump.go:getCurrentOplogTime
      tests: ["sim/internal/world:TestToolsThatServersRefuse"]
    - number: "27.19"
      says: The AWS client uploads a stream of unknown size in parts of 8 MiB, of which an object has at most 10,000.
      source: "AWS CLI: s3 cp, --expected-size; boto/s3transfer utils.py:ChunksizeAdjuster"
      tests: ["sim/internal/script:TestStreamsWithTooManyParts"]
    - number: "27.20"
      says: The directories above a mount exist.
      source: opencontainers/runc libcontainer/rootfs_linux.go:createMountpoint
      tests: ["sim/internal/script:TestMountPoints"]
    - number: "27.21"
      says: A pod that NetworkPolicies select connects, or is connected to, only as one of their rules allows.
      source: k8s.io/api/networking/v1/types.go
      tests: ["sim/rehearse:TestNetworkPolicies"]
    - number: "27.22"
      says: A server whose image is given a password refuses tools that have none, or another one.
      source: "docker-entrypoint.sh of the official images; PostgreSQL manual: Password Authentication"
      tests: ["sim/rehearse:TestLogins"]
    - number: "27.23"
      says: A script cannot write to a read-only file system, or in a directory of another user unless its pod has an fsGroup.
      source: pkg/volume/volume_linux.go:SetVolumeOwnership
      tests: ["sim/rehearse:TestRightsAndImages"]
    - number: "27.24"
      says: PostgreSQL recovers from a base backup and its log, and answers no probe before it has the base backup.
      source: "PostgreSQL manual: Continuous Archiving, Hot Standby"
      tests: ["sim/rehearse:TestRecoveryFromABaseBackup"]
    - number: "27.25"
      says: mongodump writes a directory for each database, and mongorestore skips what is not at the depth that it expects.
      source: mongodb/mongo-tools mongorestore/filepath.go:CreateAllIntents
      tests: ["sim/rehearse:TestDirectoryOfMongodump"]
    - number: "27.26"
      says: CloudNativePG does not recover a cluster whose own archive is not empty.
      source: barman-cloud-check-wal-archive(1)
      tests: ["sim/rehearse:TestArchiveNotEmpty"]

- number: "28"
  name: snapshots
  title: Snapshots
  note: The snapshot controller and the csi-snapshotter are those of kubernetes-csi/external-snapshotter v8.6. The sources are in its directory pkg.
  rules:
    - number: "28.1"
      says: A snapshot has one source, a claim or a content, which cannot be changed. A class needs a driver and the policy Delete or Retain.
      source: client/apis/volumesnapshot/v1/types.go, client/apis/volumegroupsnapshot/v1/types.go
      tests: ["controller/store:TestSnapshotsAreChecked", "controller/store:TestSnapshotsCannotChangeTheirSource"]
    - number: "28.2"
      says: A snapshot without a class gets the only default class for the driver of its claim. If there is none or more than one, the controller tries again after 1 s, 2 s, 4 s and so on up to 5 min, as after every failure.
      source: common-controller/snapshot_controller.go:SetDefaultSnapshotClass
      tests: ["controller/addon/snapshot/sidecar/testdata/two-default-classes.txt"]
    - number: "28.3"
      says: Only a Bound claim that is not being deleted can be copied. It then stays until the snapshot is ready or deleted.
      source: common-controller/snapshot_controller.go:ensurePVCFinalizer, getVolumeFromVolumeSnapshot
      tests: ["controller/addon/snapshot/sidecar/testdata/claim-in-deletion.txt", "controller/addon/snapshot/sidecar/testdata/deleted-with-its-data.txt"]
    - number: "28.4"
      says: The content gets the policy that the class has then. The snapshot follows the status of its content.
      source: common-controller/snapshot_controller.go:createSnapshotContent, updateSnapshotStatus
      tests: ["controller/addon/snapshot/sidecar/testdata/deleted-with-its-data.txt"]
    - number: "28.5"
      says: The moment of the data and readiness are two moments. Until the storage has completed the copy, the sidecar asks after 1 s, 2 s, 4 s and so on up to 5 min.
      source: sidecar-controller/snapshot_controller.go:syncContent
      tests: ["controller/addon/snapshot/sidecar/testdata/deleted-with-its-data.txt", "sim/internal/world:TestSnapshotIsReadyAfterItsData"]
    - number: "28.6"
      says: A call to the driver times out after a minute. Then the storage may have a copy, so the content cannot be deleted before it answers.
      source: sidecar-controller/snapshot_controller.go:isCSIFinalError, shouldDelete
      tests: ["controller/addon/snapshot/sidecar/testdata/storage-is-silent.txt", "controller/addon/snapshot/sidecar/testdata/storage-refuses.txt"]
    - number: "28.7"
      says: With the policy Delete the storage deletes the data before the content and the snapshot go. With Retain the data and the content stay.
      source: common-controller/snapshot_controller.go:checkandRemoveSnapshotFinalizersAndCheckandDeleteContent
      tests: ["controller/addon/snapshot/sidecar/testdata/deleted-with-its-data.txt", "controller/addon/snapshot/sidecar/testdata/retained.txt"]
    - number: "28.8"
      says: A snapshot and a content that somebody has made by their handle are bound if each names the other. A content that was made for a snapshot cannot be bound to another.
      source: common-controller/snapshot_controller.go:getPreprovisionedContentFromStore, checkandBindSnapshotContent
      tests: ["controller/addon/snapshot/sidecar/testdata/bound-by-hand.txt", "controller/addon/snapshot/sidecar/testdata/retained.txt"]
    - number: "28.9"
      says: A VolumeGroupSnapshot copies all claims with its labels at one instant and makes a snapshot for each. One of them cannot be deleted alone.
      source: common-controller/groupsnapshot_controller_helper.go:createGroupSnapshotContent, createSnapshotsForGroupSnapshotContent
      tests: ["controller/addon/snapshot/sidecar/testdata/group.txt"]
    - number: "28.10"
      says: A snapshot has what a loss of power would have left on the disk at that instant. Nothing is frozen or flushed for it.
      source: "CSI specification, CreateSnapshot: it promises no more"
      tests: ["volume:TestSnapshot", "sim/internal/world:TestSnapshotIsReadyAfterItsData"]
    - number: "28.11"
      says: kubectl shows the columns of the kinds' definitions. What is not set stays blank.
      source: client/config/crd; k8s.io/apiextensions-apiserver pkg/registry/customresource/tableconvertor/tableconvertor.go:New
      tests: ["controller/internal/printers:TestCustomColumns", "controller/internal/printers:TestCustomCells"]

- number: "29"
  name: etcd-restores
  title: Restores of etcd
  note: The source is etcd v3.6.
  rules:
    - number: "29.1"
      says: A restore writes the directory of a member of a new cluster. The cluster has the listed members, and its log begins in term 1.
      source: etcdutl/snapshot/v3_snapshot.go:saveWALAndSnap
      tests: ["raftnode:TestNewMembers"]
    - number: "29.2"
      says: A restore refuses a directory that is not empty, and a member that is not on the list or has another URL there.
      source: etcdutl/snapshot/v3_snapshot.go:Restore, server/config/config.go:VerifyBootstrap
      tests: ["sim/internal/script:TestRestoreMember"]
    - number: "29.3"
      says: A watch from a revision that etcd has not reached brings nothing until then, and no error. So clients of a restored etcd miss its changes.
      source: server/storage/mvcc/watchable_store.go:watch
      tests: ["raftnode:TestChanges", "scenarios/restored-etcd-and-its-watchers.yaml"]
    - number: "29.4"
      says: A restore can raise the revision. It then has to mark it as compacted, so that watches from earlier ones fail.
      source: etcdutl/etcdutl/snapshot_command.go:SnapshotRestoreCommandFunc
      tests: ["raftnode:TestARaisedRevisionEndsWatches", "sim/internal/script:TestRestoreMember"]
    - number: "29.5"
      says: A client whose watch fails because of a compaction reads everything again.
      source: k8s.io/client-go tools/cache/reflector.go:ListAndWatch
      tests: ["scenarios/restored-etcd-and-its-watchers.yaml"]
    - number: "29.6"
      says: etcd finds a restored member only in its own data directory. On a new volume with ext4 the uppermost directory is not empty, and a restore refuses it.
      source: etcdutl/snapshot/v3_snapshot.go:Restore; mkfs.ext4(8)
      tests: ["sim/internal/world:TestDirectoryOfARestoredMember"]

- number: "30"
  name: custom-resources
  title: Custom resources
  rules:
    - number: "30.1"
      says: Unknown fields are pruned, and a strict request is refused for them. Then the defaults fill in absent fields.
      source: k8s.io/apiextensions-apiserver pkg/apiserver/customresource_handler.go:apply
      tests: ["sim/internal/world:TestCustomResources/commands"]
    - number: "30.2"
      says: With a status subresource, only that writes the status, and it writes nothing else. The generation grows when a field outside the metadata and the status changes.
      source: k8s.io/apiextensions-apiserver pkg/registry/customresource/strategy.go:PrepareForUpdate, status_strategy.go
      tests: ["sim/internal/world:TestCustomResources/commands"]
    - number: "30.3"
      says: Types and limits are checked first, then list types, then rules in CEL. The rules are skipped if a type is wrong or a required field is missing.
      source: k8s.io/apiextensions-apiserver pkg/registry/customresource/strategy.go:Validate
      tests: ["sim/internal/world:TestCustomResources/commands"]
    - number: "30.4"
      says: The scale subresource writes the field that the definition names. Without it, scaling fails.
      source: k8s.io/apiextensions-apiserver pkg/registry/customresource/etcd.go:ScaleREST
      tests: ["sim/internal/world:TestCustomResources/commands"]
    - number: "30.5"
      says: A table has the name and the definition's columns, or the name and the age. A missing value leaves its cell empty.
      source: k8s.io/apiextensions-apiserver pkg/apiserver/helpers.go:getColumnsForVersion
      tests: ["sim/internal/world:TestCustomResources/commands", "controller/internal/jsonpath:TestFirst"]
    - number: "30.6"
      says: A kind is served once its definition is Established. A definition whose names another one has is not.
      source: k8s.io/apiextensions-apiserver pkg/controller/status/naming_controller.go, controller/establish
      tests: ["sim/internal/world:TestCustomResources/commands"]
    - number: "30.7"
      says: A deleted definition deletes its objects, refuses new ones, and stays until all are gone.
      source: k8s.io/apiextensions-apiserver pkg/controller/finalizer/crd_finalizer.go:deleteInstances
      tests: ["sim/internal/world:TestCustomResources/deletion"]
    - number: "30.8"
      says: Velero backs up the definition of each custom resource, and restores it first.
      source: vmware-tanzu/velero pkg/backup/backup.go:backupCRD, pkg/restore/restore.go:crdAvailable
      tests: ["sim/internal/world:TestCustomResources/velero"]
