// Whatever Add offers, in any order, keeps the user's text and gives an app that runs.
// KUBARIUM_CASES=500 plays more sequences, and KUBARIUM_SEED is the seed of the first.
import { expect, it } from 'vitest'
import { examples } from '../../lessons/examples/catalog'
import { playSequence } from './play-sequence'

/** The gallery's examples that have a workload, and that run on two workers without a further step. */
const healthyIds = `autoscaler bad-rollout blue-green canary cinema claim-or-empty-dir config-file
config-map config-update create-or-apply cron-job daemon-set default-namespace dependent-variables
downward guestbook headless indexed-job ingress init job job-sidecar label-or-annotation limit-range
log-sidecar min-ready mongo-express namespace nfs node-logs node-port other-namespace partition pdb
pending-address pod ports post-start postgres-init projected proxy rbac-service-account rbac-user
recreate redis-config replicated rollout run-as-user scale secret session-affinity shared-files
sidecar stateful-set stateful-set-data token-audience two-containers two-tiers web
wordpress`.split(/\s+/)
const healthy = examples.filter(({ id }) => healthyIds.includes(id))

const first = Number(process.env.KUBARIUM_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.KUBARIUM_CASES ?? 8) }, (_, at) => first + at)

it.each(seeds)('the additions of seed %i run', async (seed) => {
  await expect(playSequence(seed, healthy)).resolves.toContain('apiVersion')
})
