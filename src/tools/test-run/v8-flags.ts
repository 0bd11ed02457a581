import { execFileSync } from 'node:child_process'
import type { TestTier } from './tiers.ts'

/**
 * Returns V8's flags for unit tests, without those that this Node doesn't have. Together they save
 * a quarter of the tests' CPU time.
 */
export function v8Flags(tier: TestTier): string[] {
  const known = execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' })
  return [
    // Simulations allocate heavily, and run about 6 % faster with a larger young generation.
    '--max-semi-space-size=64',
    // Every CPU is busy, so V8's own threads take their time from the work. In the quick tier they
    // would use a third of it, mostly to optimize functions that won't run often again.
    // The slow tier's workers live long enough to repay more of that.
    `--interrupt-budget=${tier === 'slow' ? 400_000 : 2_000_000}`,
    '--invocation-count-for-turbofan=30000',
    '--single-threaded-gc',
    '--no-flush-bytecode',
  ].filter((flag) => known.includes(`  ${flag.replace(/no-|=.*/, '')} (`))
}
