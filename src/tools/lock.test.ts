import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { findLocked } from './install.mjs'

interface LockedPackage {
  readonly resolved?: string
  readonly dependencies?: { readonly [name: string]: string }
  readonly devDependencies?: { readonly [name: string]: string }
  readonly optionalDependencies?: { readonly [name: string]: string }
}

const lock = JSON.parse(
  readFileSync(new URL('../../package-lock.json', import.meta.url), 'utf8'),
) as { packages: { readonly [directory: string]: LockedPackage } }

it('locks the dependencies of every platform, which npm ci requires', () => {
  const missing = Object.entries(lock.packages).flatMap(([directory, lockedPackage]) =>
    Object.keys({
      ...lockedPackage.dependencies,
      ...lockedPackage.devDependencies,
      ...lockedPackage.optionalDependencies,
    })
      .filter((name) => !findLocked(lock.packages, name, directory))
      .map((name) => `${directory} needs ${name}`),
  )
  expect(missing, 'npm install --package-lock-only fixes this').toEqual([])
})

it("has no registry URLs, so that each user's own registry is used", () => {
  expect(Object.keys(lock.packages).filter((name) => lock.packages[name]?.resolved)).toEqual([])
})
