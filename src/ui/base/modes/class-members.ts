// The students who have joined a class in this browser. Each has a seat, and stored work of their own.

import { isPlainObject } from '#engine/std/plain-object'
import { CODE_LENGTH, randomCode } from '#teaching/live-class/code'
import { parseMembership, type StudentMembership } from '#teaching/live-class/membership'
import { readSetting, writeSetting } from '../saved-data'
import { studentScope } from './class-mode'

const KEY_LENGTH = 26

export const scopeOf = ({ scope, seat }: StudentMembership): string => scope ?? seat?.classId ?? ''

export function readMemberships(): readonly StudentMembership[] {
  const stored = readSetting('memberships')
  const values = Object.values(isPlainObject(stored) ? stored : {})
  return values.flatMap((value) => parseMembership(value) ?? []).filter(scopeOf)
}

/** Undefined if this browser has no such student. The default is the student of this playground. */
export const findMembership = (scope = studentScope): StudentMembership | undefined =>
  readMemberships().find((stored) => scopeOf(stored) === scope)

/** False if storage is full or blocked. */
export function writeMembership(membership: StudentMembership): boolean {
  const stored = readSetting('memberships')
  const slot = membership.scope ?? membership.code
  return writeSetting('memberships', { ...(isPlainObject(stored) && stored), [slot]: membership })
}

export const isSameName = (a: string, b: string): boolean =>
  a.localeCompare(b, 'en', { sensitivity: 'accent' }) === 0

/** Returns this browser's student with that key, or without a key with that name, or else a new one. */
export function membershipFor(
  entry: Pick<StudentMembership, 'code' | 'name'> & { key?: string },
): StudentMembership {
  const { code, name, key } = entry
  const known = readMemberships().find(
    (one) => one.code === code && (key ? one.key === key : isSameName(one.name, name)),
  )
  return known ?? { code, name, key: key ?? randomCode(KEY_LENGTH), scope: randomCode(CODE_LENGTH) }
}
