import type { KubeObject } from '../../object'

/**
 * The warnings that a kind returns to the client for an accepted write, like upstream's
 * `WarningsOnCreate` and `WarningsOnUpdate`. Each hook appends to `warnings`.
 */
export interface KindWarnings<T extends KubeObject = KubeObject> {
  create?(object: T, warnings: string[]): void
  update?(next: T, old: T, warnings: string[]): void
  status?(next: T, warnings: string[]): void
}

/**
 * Casts one kind's warning hooks to the generic `KindWarnings` type. The cast is safe because the
 * hooks only receive objects of that kind.
 */
export function defineWarnings<T extends KubeObject>(warnings: KindWarnings<T>): KindWarnings {
  return warnings as unknown as KindWarnings
}

/** Builds warning hooks that run the same check on create and on update. */
export function warnOnEveryWrite<T extends KubeObject>(
  check: (object: T, warnings: string[]) => void,
): KindWarnings {
  return defineWarnings<T>({ create: check, update: (next, _, warnings) => check(next, warnings) })
}
