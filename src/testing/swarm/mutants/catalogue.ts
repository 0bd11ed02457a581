import type { SourceEdit } from './mutate'

/**
 * A deliberate bug, the test suite that must catch it, and the failure that the suite must report.
 */
export interface Mutant extends SourceEdit {
  readonly name: string
  /** The test file that must catch the bug, as a path relative to `src`. */
  readonly suite: string
  /** Selects the suite's tests by their names. Undefined runs all. */
  readonly test?: RegExp
  /**
   * Matches the expected failure message, so that an unrelated crash does not count as catching the
   * bug.
   */
  readonly expectedFailure: RegExp
}

const raft = 'engine/control-plane/raft/swarm.test.ts'
const etcd = 'engine/control-plane/etcd/swarm.test.ts'
const swarm = 'testing/swarm/swarm.test.ts'
const workload = 'testing/scenario/workload.test.ts'
const storage = 'testing/swarm/storage/swarm.test.ts'
const diagnosis = 'testing/swarm/diagnosis/swarm.test.ts'
const narrator = 'testing/swarm/narrator/swarm.test.ts'
const registers = 'testing/checkers/etcd-registers.test.ts'

export const mutants: readonly Mutant[] = [
  {
    name: 'the vote is not persisted',
    file: 'engine/control-plane/etcd/wal.ts',
    replace: "this.#mark({ mark: 'state', term, vote, commit }, hardState)",
    by: "this.#mark({ mark: 'state', term, vote: 0, commit }, hardState)",
    suite: etcd,
    expectedFailure: /voted|two leaders|became/,
  },
  {
    name: 'a quorum for commit is n/2',
    file: 'engine/control-plane/raft/quorum/majority.ts',
    replace: 'const quorum = Math.floor(config.size / 2) + 1\n  let best',
    by: 'const quorum = Math.max(1, Math.floor(config.size / 2))\n  let best',
    suite: raft,
    expectedFailure: /R4|R5|R7|R13/,
  },
  {
    name: 'a quorum for votes is n/2',
    file: 'engine/control-plane/raft/quorum/majority.ts',
    replace: 'const quorum = Math.floor(config.size / 2) + 1\n  if (granted',
    by: 'const quorum = Math.max(1, Math.floor(config.size / 2))\n  if (granted',
    suite: raft,
    expectedFailure: /R1:|R2|R5|R7/,
  },
  {
    name: 'entries of an old term are committed by counting',
    file: 'engine/control-plane/raft/log/raft-log.ts',
    replace: 'if (index <= this.committed || term === 0 || this.term(index) !== term) return false',
    by: 'if (index <= this.committed || term === 0) return false',
    suite: raft,
    expectedFailure: /R4|R5|R7|R13/,
  },
  {
    name: 'a ReadIndex request completes before a quorum has responded',
    file: 'engine/control-plane/raft/reads.ts',
    replace: 'if (r.tracker.isSingleton() || isCertain) {',
    by: 'if (r.tracker.config !== undefined) {',
    suite: registers,
    expectedFailure: /not linearizable/,
  },
  {
    name: 'a read does not wait for its index to be applied',
    file: 'engine/control-plane/etcd/read-barrier.ts',
    replace: 'if (round?.index === undefined || index < round.index) return',
    by: 'if (round?.index === undefined || index < 0) return',
    suite: etcd,
    expectedFailure: /read of .* (is older than|instead of)/,
  },
  {
    name: 'an append is acknowledged before it is persisted',
    file: 'engine/control-plane/etcd/raft-driver.ts',
    replace: "return type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp'",
    by: "return type === 'MsgPreVoteResp'",
    suite: etcd,
    expectedFailure: /voted|was lost|became|two histories|tocommit|out of range|conflict/,
  },
  {
    name: 'the entry before an append is not compared',
    file: 'engine/control-plane/raft/log/raft-log.ts',
    replace: 'if (!this.matchTerm(prevIndex, prevTerm)) return undefined',
    by: 'if (prevIndex > this.lastIndex()) return undefined',
    suite: raft,
    expectedFailure: /R3|R4|R7|R13/,
  },
  {
    name: 'votes are granted regardless of the log',
    file: 'engine/control-plane/raft/log/raft-log.ts',
    replace: 'return term > ours || (term === ours && index >= this.lastIndex())',
    by: 'return term >= 0 && index >= 0 && ours >= 0',
    suite: raft,
    expectedFailure: /R4|R6|R7|R13|conflict with committed/,
  },
  {
    name: 'votes of the last election still count',
    file: 'engine/control-plane/raft/tracker/tracker.ts',
    replace: 'this.#votes.clear()',
    by: '',
    suite: raft,
    expectedFailure: /R1:|R7|R20/,
  },
  {
    name: 'a resumed watch skips a revision',
    file: 'engine/control-plane/etcd/watch-hub.ts',
    replace: 'const next = request.startRevision || revision + 1',
    by: 'const next = request.startRevision ? request.startRevision + 1 : revision + 1',
    suite: etcd,
    expectedFailure: /was skipped/,
  },
  {
    name: 'a watcher that lags loses a batch',
    file: 'engine/control-plane/etcd/watch-hub.ts',
    replace: 'if (batch.length > 0) this.#send(watcher, batch, revision)',
    by: 'if (batch.length > 3) this.#send(watcher, batch, revision)',
    suite: etcd,
    expectedFailure: /was skipped/,
  },
  {
    name: 'a watch repeats its last revision',
    file: 'engine/control-plane/etcd/watch-hub.ts',
    replace: 'watcher.next = Math.max(watcher.next, revision + 1)',
    by: 'watcher.next = revision',
    suite: etcd,
    expectedFailure: /event of \d+ after|expected/,
  },
  {
    name: 'compaction drops a version that is still readable',
    file: 'engine/control-plane/etcd/mvcc/key-index.ts',
    replace: 'else if (keep > 0) record.older = older.slice(keep)',
    by: 'else if (keep > 0) record.older = older.slice(keep + 1)',
    suite: registers,
    expectedFailure: /M3 .*expected/,
  },
  {
    name: 'a restored store loses the last revision',
    file: 'engine/control-plane/etcd/mvcc/store.ts',
    replace: 'this.#revision = snapshot.revision\n    this.#compactRevision',
    by: 'this.#revision = snapshot.revision - 1\n    this.#compactRevision',
    suite: etcd,
    expectedFailure: /became|two histories|was lost|event of/,
  },
  {
    name: 'an update ignores its resourceVersion',
    file: 'engine/api/kinds/pipeline.ts',
    replace: 'if (version && version !== current) {',
    by: "if (version && current === '') {",
    suite: swarm,
    expectedFailure: /M7|A8/,
  },
  {
    name: 'a consistent read is served from a stale watch cache',
    file: 'engine/control-plane/apiserver/handlers/read.ts',
    replace: '? cache.freshOrBehind()',
    by: '? cache.waitForRevision(0)',
    suite: swarm,
    expectedFailure: /M7/,
  },
  {
    name: 'a resumed API watch skips the next revision',
    file: 'engine/control-plane/apiserver/cache/watcher.ts',
    replace: 'if (event.revision <= this.startRevision) return false',
    by: 'if (event.revision <= this.startRevision + 1) return false',
    suite: swarm,
    expectedFailure: /A6/,
  },
  {
    name: 'a bookmark is ahead of the events',
    file: 'engine/control-plane/apiserver/handlers/watch.ts',
    replace: 'watcher.push(bookmark(request, revision, false))',
    by: 'watcher.push(bookmark(request, revision + 20, false))',
    suite: swarm,
    expectedFailure: /A6|A2/,
  },
  {
    name: 'a rolling update ignores the existing pods',
    file: 'engine/control-plane/controllers/deployment/plan.ts',
    replace: 'const allowance = desired + fenceposts(d).surge - totalReplicas(all)',
    by: 'const allowance = desired + fenceposts(d).surge - 0 * all.length',
    suite: workload,
    expectedFailure: /CM3|at most 4 pods are not terminating/,
  },
  {
    name: 'the garbage collector ignores the dependents of a deleted owner',
    file: 'engine/control-plane/controllers/garbage-collector/graph.ts',
    replace:
      'for (const dependent of node.dependents) this.#sink.attemptToDelete(dependent)\n    for',
    by: 'for',
    suite: swarm,
    expectedFailure: /CM8/,
  },
  {
    name: 'kube-proxy ignores EndpointSlice updates',
    file: 'engine/node/network/kube-proxy.ts',
    replace: 'onAdd: slice, onUpdate: slice, onDelete: slice',
    by: 'onAdd: slice, onDelete: slice',
    suite: swarm,
    expectedFailure: /NW1/,
  },
  {
    name: 'a forced detach leaves the disk writable on the old machine',
    file: 'engine/add-ons/csi/backend/backend.ts',
    replace: 'disk.device.detach((disk.machine as Machine).id)',
    by: '',
    suite: storage,
    expectedFailure: /ST1: \S+ and \S+ both wrote/,
  },
  {
    name: 'the node plugin formats a disk whenever it stages it',
    file: 'engine/add-ons/csi/node-plugin.ts',
    replace: "const readOnly = mountFlags.includes('ro')",
    by: 'const readOnly = false; device.disk.fileSystem = undefined',
    suite: storage,
    expectedFailure: /ST2: \S+ lost/,
  },
  {
    name: "the diagnosis takes the API's word that a pod runs",
    file: 'engine/cluster/observe/machinery.ts',
    replace: 'const running = sandboxOf(pod)?.containers ?? []',
    by: 'const running = sandboxOf(pod)?.containers; if (!running) return true',
    suite: diagnosis,
    test: /a restarted worker/,
    expectedFailure: /DG8: .* as ready/,
  },
  {
    name: 'the diagnosis announces a deadline ten seconds early',
    file: 'engine/explain/diagnosis/context.ts',
    replace: '`, one]',
    by: '`, { ...one, at: one.at - seconds(10) }]',
    suite: diagnosis,
    test: /a dead worker/,
    expectedFailure: /DG6: .* and still/,
  },
  {
    name: 'the diagnosis overlooks an endpoint without power',
    file: 'engine/explain/diagnosis/network/endpoints.ts',
    replace: '!isAlive(machinery, backend)',
    by: 'false',
    suite: diagnosis,
    test: /a dead worker/,
    expectedFailure: /DG4: .* but a request/,
  },
  {
    name: 'the diagnosis takes a booting machine for stuck',
    file: 'engine/explain/diagnosis/machines/machines.ts',
    replace: "if (power === 'booting') return { ...waiting(",
    by: "if (power === 'booting') return { ...((cause: Cause) => stuck(cause))(",
    suite: diagnosis,
    test: /a restarted worker/,
    expectedFailure: /DG5: .* but it is healthy/,
  },
  {
    name: "the diagnosis blames a container's command for its image",
    file: 'engine/explain/diagnosis/pods/starting-pods.ts',
    replace: "at(mayPull ? 'image' : 'imagePullPolicy')",
    by: "at('command')",
    suite: diagnosis,
    test: /one mistake/,
    expectedFailure: /DG1: a misspelled image/,
  },
  {
    name: 'a new claim is called the same',
    file: 'engine/explain/results/pod-churn.ts',
    replace: ' && !this.newClaims.has(key)',
    by: '',
    suite: narrator,
    expectedFailure: /NR1.*false podsBack/,
  },
  {
    name: 'removed pods count as replaced',
    file: 'engine/explain/results/rollout-outcome.ts',
    replace: 'const count = Math.min(',
    by: 'const count = Math.max(',
    suite: narrator,
    expectedFailure: /NR1.*false replaced/,
  },
  {
    name: "one workload's rule is stated for another",
    file: 'engine/explain/results/pod-churn.ts',
    replace: "kind: 'replacement', ...one }",
    by: "kind: 'replacement', ...one, claims: all[0]!.claims }",
    suite: narrator,
    expectedFailure: /NR1.*false replacement/,
  },
  {
    name: 'a lost bare pod is only under More',
    file: 'engine/explain/statements/action-kinds.ts',
    replace: "podsLost: kind('loss'",
    by: "podsLost: kind('more'",
    suite: narrator,
    expectedFailure: /NR4.*loss of Pod/,
  },
  {
    name: 'any action goes on with an earlier healing',
    file: 'engine/explain/results/own-facts.ts',
    replace: 'return isFaultOrRepair(step) || isHarmed',
    by: 'return true',
    suite: narrator,
    expectedFailure: /NR3/,
  },
  {
    name: 'a stopped runtime is blamed on heartbeats',
    file: 'engine/explain/diagnosis/machines/machines.ts',
    replace: 'if (lacksRuntime && sendsHeartbeats(context, id))',
    by: 'if (false)',
    suite: narrator,
    expectedFailure: /NR1.*heartbeats/,
  },
  {
    name: 'a workload without pods works',
    file: 'engine/explain/results/tone.ts',
    replace: 'counts.ready > 0 ||',
    by: 'true ||',
    suite: narrator,
    expectedFailure: /NR1.*false worksNow/,
  },
  {
    name: 'a Service works although its requests are dropped',
    file: 'engine/explain/results/tone.ts',
    replace: '!cause && !group.failingVisits && !isUntried && !dropsRequests',
    by: 'true',
    suite: narrator,
    expectedFailure: /NR1.*false worksNow/,
  },
  {
    name: "stopped API servers don't stop changes",
    file: 'engine/lab/diagnosis/control-plane-causes.ts',
    replace: '}, nothing can be changed.`, reason]',
    by: '}.`, reason]',
    suite: narrator,
    expectedFailure: /NR4.*control plane/,
  },
]
