import { describe, expect, it } from 'vitest'
import type { Bytes } from '../../../std/bytes'
import { encodeTarMember } from '../../../std/tar-format'
import { treeOf } from '../../../userland/files/build'
import { FileSystem } from '../../../userland/files/file-system'
import { newFile, newLink } from '../../../userland/files/node'
import { FileTree } from '../../../userland/files/tree'
import { root } from '../../../userland/files/user'
import { gzipBytes } from '../../../userland/shell/gzip'
import { archiveOf } from './archive'
import type { Chart } from './chart'
import { processDependencies } from './dependencies'
import { chartFromArchive, loadChart } from './load'

const chartFile = 'apiVersion: v2\nname: c\nversion: 1.0.0\n'

function load(entries: Parameters<typeof treeOf>[0]): Chart {
  const tree = new FileTree(treeOf({ 'c/Chart.yaml': chartFile, ...entries }))
  return loadChart(new FileSystem([{ at: '', tree }], () => 0).for(root), 'c')
}

function tarOf(path: string, content: Bytes = chartFile): Bytes {
  const header = { mode: 0o644, uid: 0, gid: 0, user: '', group: '', modified: 0, target: '' }
  return encodeTarMember({ ...header, type: 'file', path, content }, true)
}

describe("a chart's directory", () => {
  const values = 'a: 1\r\n---\r\nb: |\r\n  x\r\n'

  it.each([
    ['CRLF', values],
    ['a byte order mark', `\xef\xbb\xbf${values}`],
    ['UTF-16', `\xff\xfe${values.replace(/./gs, '$&\0')}`],
  ])('may have values with %s', (_, data) => {
    expect(load({ 'c/values.yaml': newFile(data) }).values).toEqual({ a: 1, b: 'x\n' })
  })

  it('may have symbolic links, but no loop', () => {
    const { files } = load({ 'shared/a': 'text', 'c/link': newLink('../shared') })
    expect(files).toEqual([{ name: 'link/a', data: 'text' }])
    expect(() => load({ 'c/files/up': newLink('..') })).toThrow('too many levels of symbolic links')
  })

  it("can't multiply its subcharts with aliases", () => {
    const aliases = [...'abcdefghij'].map((alias) => ({ name: 'c', version: '*', alias }))
    const text = `${chartFile}dependencies: ${JSON.stringify(aliases)}`
    const levels = aliases.map((_, depth) => [`c/${'charts/c/'.repeat(depth)}Chart.yaml`, text])
    const chart = load(Object.fromEntries(levels))
    expect(() => processDependencies(chart, {})).toThrow(/more than \d+ subcharts/)
  })
})

describe("a chart's archive", () => {
  it('keeps long names, binary files and subcharts', () => {
    const chart = load({
      [`c/${'long/'.repeat(30)}a`]: newFile('\xff\0'),
      'c/charts/c/Chart.yaml': chartFile,
    })
    expect(chartFromArchive(archiveOf(chart, 0))).toEqual(chart)
  })

  it.each([
    ['c/../../etc/passwd', 'references parent directory'],
    ['c\\..\\..\\x', 'references parent directory'],
    ['c//etc/passwd', 'contains absolute paths'],
    ['c/C:/x', 'illegally named files'],
    ['Chart.yaml', 'outside the base directory'],
  ])('is refused with the member %s', (path, message) => {
    expect(() => chartFromArchive(gzipBytes(tarOf(path)))).toThrow(message)
  })

  it('is refused if it is cut off', () => {
    const archive = gzipBytes(tarOf('c/Chart.yaml'))
    expect(() => chartFromArchive(archive.slice(0, -30))).toThrow('unexpected EOF')
  })

  it('is refused if a member has a negative size', () => {
    // The new size has the same sum of bytes, so the checksum still matches.
    const tar = tarOf('c/a', '').replace('00000000000', '-0000001002')
    expect(() => chartFromArchive(gzipBytes(tar))).toThrow('invalid tar header')
  })

  it('is refused if it unpacks to gigabytes', () => {
    const archive = gzipBytes('\0'.repeat(2 ** 20)).repeat(8000)
    expect(() => chartFromArchive(archive)).toThrow('larger than the maximum size')
  })
})
