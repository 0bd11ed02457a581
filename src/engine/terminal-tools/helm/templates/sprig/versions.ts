// Sprig's `semver.go`.

import { spend } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import { type GoValue, Int, withType } from '../../../../std/go-template/values'
import { goQuote } from '../../../../std/go-text'
import { compareVersions } from '../../../../std/semver'
import { formatVersion, parseConstraint, parseVersion, type TemplateVersion } from '../semver'

const versionType = '*semver.Version'
const parseSteps = 100

export const versionFunctions: Functions = {
  semver: func('string', (text) => versionObject(parse(text), text)),
  semverCompare: func('string string', (constraint, text) => {
    spend(constraint.length * 10)
    const allows = parseConstraint(constraint)
    return allows ? allows(parse(text)) : fail(`improper constraint: ${goQuote(constraint)}`)
  }),
}

function parse(text: string): TemplateVersion {
  spend(parseSteps)
  return parseVersion(text) ?? fail('invalid semantic version')
}

function versionObject(version: TemplateVersion, original: string): GoValue {
  const [major, minor, patch] = version.numbers
  const comparison = (result: (order: number) => GoValue) =>
    func(versionType, (other) => result(compareVersions(version, parse(other.original as string))))
  const marshal = () => formatVersion(version)
  const methods: Functions = {
    Major: func('', () => major),
    Minor: func('', () => minor),
    Patch: func('', () => patch),
    Prerelease: func('', () => version.prerelease.join('.')),
    Metadata: func('', () => version.metadata),
    Original: func('', () => original),
    String: func('', marshal),
    Compare: comparison((order) => new Int(order)),
    Equal: comparison((order) => order === 0),
    LessThan: comparison((order) => order < 0),
    GreaterThan: comparison((order) => order > 0),
  }
  return withType({ original }, { name: versionType, kind: 'ptr', methods, marshal })
}
