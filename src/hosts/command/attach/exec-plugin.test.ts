import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { runPlugin } from './exec-plugin'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium plugin '))
afterAll(() => fs.promises.rm(directory, { recursive: true }))

const apiVersion = 'client.authentication.k8s.io/v1'
const cluster = { server: 'https://127.0.0.1:1' }

it("starts a script of the system's shell by its name, and keeps its arguments whole", async () => {
  const write = (name: string, text: string) =>
    fs.writeFileSync(path.join(directory, name), text, { mode: 0o755 })
  write('print.js', 'console.log(JSON.stringify({ status: { token: process.argv[2] } }))')
  if (process.platform === 'win32') write('login.cmd', `@"%NODE%" "%~dp0print.js" %*`)
  else write('login', '#!/bin/sh\nexec "$NODE" "$(dirname "$0")/print.js" "$@"')
  const env = [{ name: 'NODE', value: process.execPath }]
  const exec = { apiVersion, command: path.join(directory, 'login'), args: ['a b'], env }
  expect(await runPlugin(exec, cluster)).toEqual({ token: 'a b' })
})

it('says that a plugin is missing', async () => {
  const exec = { apiVersion, command: 'kubarium-no-such-plugin' }
  await expect(runPlugin(exec, cluster)).rejects.toThrow("isn't installed")
})
