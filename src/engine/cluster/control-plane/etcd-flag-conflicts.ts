// The flags that etcd refuses together: `SetFeatureGatesFromExperimentalFlags` and `Config.Validate`.
import { type ComponentFlags, parseBoolean } from './flags'

/** The deprecated `--experimental-…` flags that became feature gates. The others lost the prefix. */
const gatesByFlag: { readonly [flag: string]: string } = {
  'experimental-compact-hash-check-enabled': 'CompactHashCheck',
  'experimental-enable-lease-checkpoint': 'LeaseCheckpoint',
  'experimental-enable-lease-checkpoint-persist': 'LeaseCheckpointPersist',
  'experimental-initial-corrupt-check': 'InitialCorruptCheck',
  'experimental-stop-grpc-service-on-defrag': 'StopGRPCServiceOnDefrag',
  'experimental-txn-mode-write-with-shared-buffer': 'TxnModeWriteWithSharedBuffer',
}
const bootstrapFlags = ['initial-cluster', 'discovery', 'discovery-endpoints', 'discovery-srv']

/** Returns etcd's error for two flags that exclude each other. Undefined if there are none. */
export function flagConflict(flags: ComponentFlags): string | undefined {
  const given = new Map(flags.all)
  for (const [name, value] of given) {
    const gate = flags
      .list('feature-gates')
      .find((entry) => entry.split('=')[0] === gatesByFlag[name])
    if (gate) {
      const successor = `--feature-gates=${gate}`
      return `cannot specify both flags: --${name}=${parseBoolean(value)} and ${successor} at the same time, please just use ${successor}`
    }
    const newName = name.replace(/^experimental-/, '')
    if (newName === name || !given.has(newName)) continue
    return newName === 'warning-unary-request-duration'
      ? `both --${name} and --${newName} flags are set. Use only --${newName}`
      : `cannot set --${name} and --${newName} at the same time, please use --${newName} only`
  }
  return bootstrapFlags.filter((name) => given.get(name)).length > 1
    ? 'multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery", "discovery-endpoints" or "discovery-srv"'
    : undefined
}
