import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { loadCredentials } from './credentials'

it('CL13 stores only the code and the secret, privately, until a new class begins', () => {
  const cache = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-'))
  vi.stubEnv('XDG_CACHE_HOME', cache)
  const logError = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => {
    vi.unstubAllEnvs()
    logError.mockRestore()
    fs.rmSync(cache, { recursive: true })
  })
  const file = path.join(cache, 'kubarium/class.json')
  const first = loadCredentials(false)
  const { code, secret } = first
  expect(JSON.parse(fs.readFileSync(file, 'utf8'))).toEqual({ code, secret })
  expect(fs.statSync(file).mode & 0o777).toBe(0o600)
  const token = first.tokenFor(first.idForJoin(code, 'key')!)
  expect(loadCredentials(false).idOfToken(token)).toBeDefined()
  expect(loadCredentials(true).idOfToken(token)).toBeUndefined()
  expect(logError).not.toHaveBeenCalled()

  fs.writeFileSync(file, '{"code":"a","secret":""}')
  expect(loadCredentials(false).secret).toHaveLength(32)
  expect(logError).toHaveBeenCalledWith(expect.stringContaining('a new class'))
})
