import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { KubeConfig } from '@kubernetes/client-node'
import { afterEach, expect, it } from 'vitest'
import { expectPrivateFile } from '../../testing/fixtures/private-file'
import { loadHostCertificates } from './host-certificates'
import { exportLine, writeKubeconfig } from './kubeconfig'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubeconfig-'))
afterEach(() => fs.rmSync(directory, { recursive: true, force: true }))

it("writes a kubeconfig that clients can load and other users can't read", async () => {
  const certificates = await loadHostCertificates(directory)
  const write = () => writeKubeconfig('http://127.0.0.1:8001', certificates, directory)
  const file = write()
  fs.chmodSync(file, 0o666)
  expect(write()).toBe(file)
  expectPrivateFile(file)
  expect(fs.readdirSync(path.dirname(file))).toEqual(['certificates.json', path.basename(file)])
  const config = new KubeConfig()
  config.loadFromFile(file)
  expect(config.getCurrentCluster()?.server).toBe('https://127.0.0.1:8001')
})

it("keeps the host's certificates across restarts, until they near their expiry or are damaged", async () => {
  const file = path.join(directory, 'certificates.json')
  const first = await loadHostCertificates(directory)
  expectPrivateFile(file)
  expect(await loadHostCertificates(directory)).toEqual(first)
  const renewed = await loadHostCertificates(directory, Date.now() + 700 * 86_400_000)
  expect(renewed.serving.cert).not.toBe(first.serving.cert)
  fs.writeFileSync(file, JSON.stringify({ ...first, admin: { ...first.admin, key: 'damaged' } }))
  expect((await loadHostCertificates(directory)).admin.cert).not.toBe(first.admin.cert)
})

it.each([
  ['/home/a/.cache/kubarium/x', 'linux', 'export KUBECONFIG=/home/a/.cache/kubarium/x'],
  ["/home/a b/it's", 'darwin', "export KUBECONFIG='/home/a b/it'\\''s'"],
  ['C:\\a b\\x', 'win32', "$env:KUBECONFIG = 'C:\\a b\\x'"],
])('returns the shell command that sets KUBECONFIG to %s', (file, platform, line) => {
  expect(exportLine(file, platform, {})).toBe(line)
})

it.each([
  [{ PROMPT: '$P$G', PSModulePath: 'C:\\Users\\a\\Modules' }, "$env:KUBECONFIG = 'C:\\it''s'"],
  [{ PROMPT: '$P$G', PSModulePath: 'C:\\Windows\\Modules' }, 'set "KUBECONFIG=C:\\it\'s"'],
  [{ MSYSTEM: 'MINGW64' }, "export KUBECONFIG='C:\\it'\\''s'"],
])('chooses the syntax for a Windows shell with the variables %j', (variables, line) => {
  expect(exportLine("C:\\it's", 'win32', variables)).toBe(line)
})
