// @vitest-environment jsdom
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { sessionItems } from './session-items'

it('SW2 stores again what the page has read or written, and not what it has removed', () => {
  const keys = ['read', 'written', 'removed', 'replaced']
  onTestFinished(() => {
    for (const key of keys) sessionItems.removeItem(key)
  })
  sessionStorage.setItem('read', 'before the reload')
  sessionItems.getItem('read')
  for (const key of keys.slice(1)) sessionItems.setItem(key, 'first')
  sessionItems.removeItem('removed')
  sessionStorage.clear()
  sessionItems.getItem('read')
  sessionItems.setItem('replaced', 'second')
  sessionItems.storeAgain()
  const values = keys.map((key) => sessionStorage.getItem(key))
  expect(values).toEqual(['before the reload', 'first', null, 'second'])
})

it('SW2 is the only module that calls sessionStorage', () => {
  const ui = path.join(import.meta.dirname, '..')
  const callers = fs
    .readdirSync(ui, { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test)\.tsx?$/.test(name))
    .filter((name) => /sessionStorage\.\w/.test(fs.readFileSync(path.join(ui, name), 'utf8')))
  expect(callers.map((name) => path.basename(name))).toEqual(['session-items.ts'])
})
