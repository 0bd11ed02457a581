// Assigns tests to the quick tier (`npm test`) and the slow tier (`npm run test:slow`).

/** The unit test files of the slow tier. Every other unit test file is in the quick tier. */
export const slowTestFiles = [
  'src/add-ons/cloud/autoscaler/autoscaler.test.ts',
  'src/add-ons/cloud/cloud.test.ts',
  'src/add-ons/cloud/groups.test.ts',
  'src/add-ons/cloud/scenarios.test.ts',
  'src/cluster/growth.test.ts',
  'src/cluster/loops.test.ts',
  'src/cluster/managed.test.ts',
  'src/cluster/program-errors.test.ts',
  'src/cluster/traffic.test.ts',
  'src/cluster/user-patterns.test.ts',
  'src/control-plane/etcd/swarm.test.ts',
  'src/hosts/engine/captions.test.ts',
  'src/testing/clients/client-node.test.ts',
  'src/testing/clients/protobuf.test.ts',
  'src/testing/gallery/gallery.test.ts',
  'src/testing/lessons/lessons.test.ts',
  'src/testing/observers/faults.test.ts',
  'src/testing/observers/freshness.test.ts',
  'src/testing/observers/observers.test.ts',
  'src/testing/scenario/control-plane.test.ts',
  'src/testing/scenario/outages.test.ts',
  'src/testing/scenario/links.test.ts',
  'src/testing/scenario/workload.test.ts',
  'src/testing/status-readers.test.ts',
  'src/testing/stories/large-story.test.ts',
  'src/testing/stories/transcripts.test.ts',
  'src/testing/swarm/cause-chains.test.ts',
  'src/testing/swarm/mutants/mutants.test.ts',
  'src/testing/swarm/swarm.test.ts',
  'src/ui/app/share/examples.test.ts',
  'src/ui/commands/component-actions.test.ts',
  'src/ui/commands/manifest/not-simulated.test.ts',
  'src/ui/session/runs/two-tabs.test.ts',
  'src/ui/setup/explain.test.ts',
  'src/ui/setup/presets.test.ts',
  'src/ui/stage/layout/stage-layout.test.ts',
  'src/cli/workstation/runaway-programs.test.ts',
]

/** Each tier's projects in vite.config.ts and in e2e/playwright.config.ts. */
export const tierProjects = {
  quick: { vitest: ['engine', 'page', 'page-isolated'], playwright: ['smoke'] },
  slow: { vitest: ['slow'], playwright: ['slow'] },
}
