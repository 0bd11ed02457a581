import { expect, it } from 'vitest'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { networkPrograms } from '../../shell/programs/network'
import { findImage } from '../catalogue'

function newComputer(name: string, tag: string) {
  const found = findImage(`docker.io/library/${name}`, tag)
  if (!found.ok) throw new Error(found.missing)
  return new ImageComputer(found.image, networkPrograms)
}

it('apt-get needs root and an update, and installs a package only in its own container', () => {
  const c = newComputer('debian', '12-slim')
  expect(c.run(['curl', '--version']).code).toBe(127)
  expect(c.run(['apt-get', 'install', '-y', 'curl'])).toMatchObject({
    code: 100,
    stderr: 'E: Unable to locate package curl\n',
  })
  expect(c.run(['apt-get', 'update']).code).toBe(0)
  expect(c.run(['apt-get', 'install', '-y', 'curl', 'iputils-ping']).stdout).toContain(
    'Setting up curl (',
  )
  expect(c.run(['curl', '--version']).code).toBe(0)
  expect(newComputer('debian', '12-slim').run(['curl', '--version']).code).toBe(127)
  expect(c.run(['apt-get', 'update'], { user: { uid: 5, gid: 5 } }).code).toBe(100)
})

it("apk installs a package's programs, and rejects an unknown package", () => {
  const c = newComputer('alpine', '3.20')
  expect(c.run(['apk', 'add', '--no-cache', 'curl']).stdout).toContain('(1/1) Installing curl (')
  expect(c.run(['curl', '--version']).code).toBe(0)
  expect(c.run(['apk', 'add', 'nope'])).toMatchObject({
    code: 1,
    stderr:
      'ERROR: unable to select packages:\n  nope (no such package):\n    required by: world[nope]\n',
  })
})

it('guesses that other packages exist, except for typos and the names of programs', () => {
  const c = newComputer('alpine', '3.20')
  expect(c.run(['apk', 'add', 'aws-cli', 'rsync'])).toMatchObject({
    code: 0,
    stderr: 'kubarium: guessing that the package aws-cli exists.\n',
  })
  const files = c.computer.files.for({ uid: 0, gid: 0 })
  expect(['aws', 'rsync'].map((name) => files.exists(`/usr/bin/${name}`))).toEqual([true, true])
  for (const name of ['dig', 'crul']) expect(c.run(['apk', 'add', name]).code).toBe(1)
})
