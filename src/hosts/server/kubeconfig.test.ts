import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { KubeConfig } from '@kubernetes/client-node'
import { afterEach, expect, it } from 'vitest'
import { exportLine, writeKubeconfig } from './kubeconfig'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubeconfig-'))
afterEach(() => fs.rmSync(directory, { recursive: true, force: true }))

it("writes a kubeconfig that clients can load and other users can't read", () => {
  const file = writeKubeconfig('http://127.0.0.1:8001', directory)
  fs.chmodSync(file, 0o666)
  expect(writeKubeconfig('http://127.0.0.1:8001', directory)).toBe(file)
  expect(fs.statSync(file).mode & 0o777).toBe(0o600)
  expect(fs.readdirSync(path.dirname(file))).toEqual([path.basename(file)])
  const config = new KubeConfig()
  config.loadFromFile(file)
  expect(config.getCurrentCluster()?.server).toBe('http://127.0.0.1:8001')
})

it.each([
  ['/home/a/.cache/kubarium/x', 'linux', 'export KUBECONFIG=/home/a/.cache/kubarium/x'],
  ["/home/a b/it's", 'darwin', "export KUBECONFIG='/home/a b/it'\\''s'"],
  ['C:\\a b\\x', 'win32', "$env:KUBECONFIG = 'C:\\a b\\x'"],
])('returns the shell command that sets KUBECONFIG to %s', (file, platform, line) => {
  expect(exportLine(file, platform)).toBe(line)
})
