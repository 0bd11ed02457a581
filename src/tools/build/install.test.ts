import { execFile, execSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'

it('repairs a failed download and an interrupted installation, one command at a time', async () => {
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium install '))
  const at = (file: string) => path.join(cwd, file)
  const env = { ...process.env, npm_config_cache: at('cache'), npm_config_noproxy: '127.0.0.1' }
  const native = { name: 'native', version: '1.0.0', os: [process.platform], cpu: [process.arch] }
  fs.writeFileSync(at('.npmrc'), 'audit=false\nupdate-notifier=false')
  fs.writeFileSync(at('package.json'), JSON.stringify(native))
  execSync('npm pack --silent', { cwd, env })
  let status = 404
  const tarball = fs.readFileSync(at('native-1.0.0.tgz'))
  const registry = http.createServer((_, response) => response.writeHead(status).end(tarball))
  onTestFinished(() => void registry.close(() => fs.rmSync(cwd, { recursive: true })))
  await once(registry.listen(0, '127.0.0.1'), 'listening')
  const resolved = `http://127.0.0.1:${(registry.address() as AddressInfo).port}/native.tgz`
  const project = { optionalDependencies: { native: '1.0.0' } }
  const packages = { '': project, 'node_modules/native': { ...native, resolved, optional: true } }
  fs.writeFileSync(at('package.json'), JSON.stringify(project))
  fs.writeFileSync(at('package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages }))
  await fs.promises.cp(path.join(import.meta.dirname, '..'), at('src/tools'), { recursive: true })
  const args = ['-e', "import('./src/tools/build/install.ts').then((m) => m.ensureDependencies())"]
  const run = async () => (await promisify(execFile)(process.execPath, args, { cwd, env })).stderr

  await expect(run()).rejects.toThrow("npm couldn't download native")
  status = 200
  expect((await Promise.all([run(), run()])).join().match(/Installing/g)).toHaveLength(1)
  expect(await run()).not.toContain('Installing')

  fs.unlinkSync(at('node_modules/.package-lock.json'))
  fs.mkdirSync(at('.cache/installing'))
  fs.utimesSync(at('.cache/installing'), 0, 0)
  expect(await run()).toContain('Installing')
})
