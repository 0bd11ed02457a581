import { describe, expect, it } from 'vitest'
import { bytesOf, textOf } from '../../std/bytes'
import { treeOf } from './build'
import { FileSystem, type UserFiles } from './file-system'
import { newDirectory, newLink, newProgram } from './node'
import { FileTree } from './tree'
import { root } from './user'

const image = treeOf({
  'etc/motd': 'hello\n',
  'bin/ls': newProgram('ls'),
  'usr/lib/os': 'busybox\n',
  'etc/os': newLink('../usr/lib/os'),
  loop: newLink('loop'),
  tmp: newDirectory({ mode: 0o1777 }),
})

function filesOf(user = root): UserFiles {
  return new FileSystem([{ at: '', tree: new FileTree(image) }], () => 5).for(user)
}

const unprivileged = { uid: 1000, gid: 1000 }

describe("a container's files", () => {
  it('can be changed without affecting the image', () => {
    const files = filesOf()
    const other = filesOf()
    files.write('/etc/motd', 'changed\n')
    files.remove('/bin/ls')
    files.write('/tmp/large', 'x'.repeat(3_000_000))
    const large = files.read('/tmp/large')
    expect(large.ok && large.value.length).toBe(3_000_000)
    files.makeDirectory('/etc/new')
    expect(files.read('/etc/motd')).toEqual({ ok: true, value: 'changed\n' })
    expect(files.list('/etc')).toEqual({ ok: true, value: ['motd', 'new', 'os'] })
    expect(other.read('/etc/motd')).toEqual({ ok: true, value: 'hello\n' })
    expect(other.exists('/bin/ls')).toBe(true)
  })

  it('are resolved through symbolic links, dots and linked directories', () => {
    const files = filesOf()
    expect(files.read('/etc/os')).toMatchObject({ value: 'busybox\n' })
    expect(files.realPath('/etc/../etc/./os')).toMatchObject({ value: '/usr/lib/os' })
    files.makeSymlink('/usr/lib', '/lib')
    expect(files.realPath('/lib/../lib')).toMatchObject({ value: '/usr/lib' })
    files.cwd = '/usr'
    expect(files.read('lib/os')).toMatchObject({ ok: true })
    expect(files.read('/loop')).toMatchObject({ error: 'ELOOP' })
  })

  it("fail with Linux's error codes", () => {
    const files = filesOf()
    expect(files.read('/no/such')).toMatchObject({ error: 'ENOENT' })
    expect(files.read('/etc/motd/x')).toMatchObject({ error: 'ENOTDIR' })
    expect(files.read('/etc/motd/')).toMatchObject({ error: 'ENOTDIR' })
    expect(files.read('/etc')).toMatchObject({ error: 'EISDIR' })
    expect(files.remove('/etc')).toMatchObject({ error: 'ENOTEMPTY' })
    expect(files.makeDirectory('/etc')).toMatchObject({ error: 'EEXIST' })
    expect(files.rename('/usr', '/usr/lib/usr')).toMatchObject({ error: 'EINVAL' })
    expect(files.remove('/')).toMatchObject({ error: 'EBUSY' })
  })

  it('are protected from users without permission', () => {
    const files = filesOf(unprivileged)
    expect(files.write('/etc/motd', 'x')).toMatchObject({ error: 'EACCES' })
    expect(files.write('/etc/mine', 'x')).toMatchObject({ error: 'EACCES' })
    expect(files.write('/tmp/mine', 'x')).toMatchObject({ ok: true })
    expect(files.changeMode('/etc/motd', 0o777)).toMatchObject({ error: 'EPERM' })
    expect(files.changeMode('/tmp/mine', 0)).toMatchObject({ ok: true })
    expect(files.read('/tmp/mine')).toMatchObject({ error: 'EACCES' })
    const neighbour = files.copy({ uid: 1001, gid: 1001 })
    expect(neighbour.remove('/tmp/mine')).toMatchObject({ error: 'EPERM' })
    expect(files.copy(root).read('/tmp/mine')).toMatchObject({ value: 'x' })
  })

  it('stay usable while open after their name is removed', () => {
    const files = filesOf()
    const opened = files.open('/tmp/log', 'append')
    if (!opened.ok) throw new Error(opened.error)
    opened.value.write('one\n')
    files.makeHardLink('/tmp/log', '/tmp/kept')
    files.remove('/tmp/log')
    opened.value.write('two\n')
    expect(files.exists('/tmp/log')).toBe(false)
    expect(files.read('/tmp/kept')).toMatchObject({ value: 'one\ntwo\n' })
  })
})

it('counts the hard links of a file and keeps its inode number', () => {
  const tree = new FileTree(image)
  const files = new FileSystem([{ at: '', tree }], () => 5).for(root)
  const node = (path: string) => {
    const found = files.stat(path)
    if (!found.ok || found.value.type !== 'file') throw new Error(path)
    return found.value
  }
  const number = tree.inodeNumber(node('/etc/motd'))
  files.makeHardLink('/etc/motd', '/etc/second')
  expect(tree.inodeNumber(node('/etc/second'))).toBe(number)
  expect(node('/etc/motd').links).toBe(2)
  files.remove('/etc/motd')
  expect(node('/etc/second').links).toBe(1)
})

describe('mounts', () => {
  it('share a volume and hide the files under the mount point', () => {
    const volume = new FileTree()
    const configVolume = new FileTree(treeOf({ page: 'given' }))
    const mounts = [
      { at: '', tree: new FileTree(image) },
      { at: '/etc', tree: volume },
      { at: '/etc/page', tree: configVolume, part: ['page'], readOnly: true },
    ]
    const files = new FileSystem(mounts, () => 5).for(root)
    const other = new FileSystem([{ at: '', tree: volume }], () => 5).for(root)
    expect(files.exists('/etc/motd')).toBe(false)
    files.write('/etc/new', 'shared')
    expect(other.read('/new')).toMatchObject({ value: 'shared' })
    expect(files.read('/etc/page')).toMatchObject({ value: 'given' })
    expect(files.write('/etc/page', 'x')).toMatchObject({ error: 'EROFS' })
    expect(files.rename('/bin/ls', '/etc/ls')).toMatchObject({ error: 'EXDEV' })
    expect(files.remove('/etc/page')).toMatchObject({ error: 'EBUSY' })
  })

  it('fail with ENOSPC when full, and accept writes again after a removal', () => {
    const files = new FileSystem([{ at: '', tree: new FileTree(image, 10) }], () => 5).for(root)
    expect(files.write('/a', '12345678')).toMatchObject({ ok: true })
    expect(files.write('/b', '12345678')).toMatchObject({ error: 'ENOSPC' })
    files.remove('/a')
    expect(files.write('/b', '12345678')).toMatchObject({ ok: true })
  })
})

it('encodes text as UTF-8', () => {
  const text = 'Grüße, 世界 👋'
  expect(bytesOf(text)).toHaveLength(20)
  expect(textOf(bytesOf(text))).toBe(text)
  expect(textOf('a\xff\xc3')).toBe('a\ufffd\ufffd')
  expect(textOf(bytesOf('100 % of a\ud800'))).toBe('100 % of a\ufffd')
})
