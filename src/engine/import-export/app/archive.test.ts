import { gzipSync, strToU8, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { fromByteArray, toByteArray } from '../../std/bytes'
import { encodeTarMember } from '../../std/tar-format'
import { scanArchive } from './archive'
import { checkEntries, entriesMax } from './limits'

type Files = { readonly [path: string]: string }

const zip = (files: Files) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])))

const owner = { mode: 0o644, uid: 0, gid: 0, user: '', group: '', modified: 0, target: '' }
const member = (path: string, content: string) =>
  encodeTarMember({ ...owner, type: 'file', path, content }, true)
const members = (files: Files) =>
  Object.entries(files)
    .map(([path, content]) => member(path, content))
    .join('')
const tar = (files: Files) => toByteArray(members(files) + '\0'.repeat(1024))
const tgz = (files: Files) => gzipSync(tar(files))

/** Replaces bytes of a tar header, and corrects its checksum. */
function patchHeader(bytes: string, at: number, value: string): string {
  const patched = bytes.slice(0, at) + value + bytes.slice(at + value.length)
  const summed = `${patched.slice(0, 148)}        ${patched.slice(156, 512)}`
  const sum = toByteArray(summed).reduce((all, byte) => all + byte, 0)
  return `${patched.slice(0, 148)}${sum.toString(8).padStart(6, '0')}${patched.slice(154)}`
}

function scan(archive: Uint8Array, ...wanted: readonly string[]) {
  const steps = scanArchive(archive, new Set(wanted))
  let step = steps.next()
  while (!step.done) step = steps.next()
  return step.value.map(({ path, size, data }) => [path, data ? fromByteArray(data) : size])
}

const formats = Object.entries({ zip, tar, tgz })

it.each(formats)('lists a %s, and unpacks only the wanted files', (_, pack) => {
  const archive = pack({
    './a/big.bin': 'x'.repeat(100_000),
    'a\\b.yaml': 'kind: B',
    'a/c.yaml': '',
  })
  expect(scan(archive, 'a/b.yaml', 'a/c.yaml')).toEqual([
    ['a/big.bin', 100_000],
    ['a/b.yaml', 'kind: B'],
    ['a/c.yaml', ''],
  ])
})

it.each(formats)('refuses a %s with a path that leads out of it', (_, pack) => {
  for (const path of ['../x', 'a/../../x', '/etc/x', '..\\x', 'C:\\x']) {
    expect(() => scan(pack({ [path]: '' }))).toThrow(`The path ${path} leads out of the archive.`)
  }
})

it.each(formats)('refuses a %s that is cut off', (_, pack) => {
  const archive = pack({ 'a.yaml': 'kind: A'.repeat(500) })
  expect(() => scan(archive.subarray(0, archive.length / 2))).toThrow(/damaged/)
})

it("reads bsdtar's pax headers and padding", () => {
  const pax = patchHeader(member('PaxHeader/x', '16 path=\xc3\xa4.yaml\n'), 156, 'x')
  const packed = gzipSync(toByteArray(pax + member('x', 'kind: A') + '\0'.repeat(1024)))
  expect(scan(new Uint8Array([...packed, ...new Uint8Array(999)]), 'ä.yaml')).toEqual([
    ['ä.yaml', 'kind: A'],
  ])
})

it('refuses gigabytes by the sizes in the headers', () => {
  const archive = zip({ 'zeros.bin': 'x' })
  const directory = fromByteArray(archive).indexOf('PK\x01\x02')
  new DataView(archive.buffer).setUint32(directory + 24, 3e9, true)
  expect(() => scan(archive)).toThrow('It unpacks to more than 1 GB.')
  const header = patchHeader(member('zeros.bin', ''), 124, (3e9).toString(8))
  expect(() => scan(gzipSync(toByteArray(header)))).toThrow('It unpacks to more than 1 GB.')
})

it('refuses too many entries', () => {
  expect(() => checkEntries(entriesMax + 1)).toThrow('It has more than 200,000 files.')
})

it.each([
  ['encrypted with a password', 8, 1],
  ['a.yaml has another compression', 10, 12],
  ['a.yaml has the wrong checksum', 16, 0],
  ['a.yaml has the wrong size', 24, 3],
  ['a.yaml has the wrong size', 24, 99],
])('refuses a zip: %s', (message, field, value) => {
  const archive = zip({ 'a.yaml': 'kind: A' })
  archive[fromByteArray(archive).indexOf('PK\x01\x02') + field] = value
  expect(() => scan(archive, 'a.yaml')).toThrow(message)
})

it("verifies gzip's checksum, also after several members", () => {
  const whole = tar({ 'a.yaml': 'kind: A' })
  const halves = [whole.subarray(0, 700), whole.subarray(700)].flatMap((half) => [
    ...gzipSync(half),
  ])
  expect(scan(new Uint8Array(halves))).toEqual([['a.yaml', 7]])
  const changed = fromByteArray(gzipSync(whole, { level: 0 })).replace('kind: A', 'kind: B')
  expect(() => scan(toByteArray(changed))).toThrow('wrong checksum')
})

it('reads names from Windows, and names other formats', () => {
  const archive = fromByteArray(zip({ 'Ubung/a': '' })).replaceAll('Ubung', '\x9abung')
  expect(scan(toByteArray(archive))).toEqual([['Übung/a', 0]])
  expect(() => scan(toByteArray("7z\xbc\xaf'\x1c"))).toThrow('but not 7z')
})
