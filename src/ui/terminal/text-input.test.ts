// @vitest-environment jsdom
import { Terminal } from '@xterm/xterm'
import { expect, it } from 'vitest'
import { bracketPastes, filterKey } from './text-input'

async function terminalShowing(output: string): Promise<Terminal> {
  const terminal = new Terminal({ cols: 40, rows: 2 })
  await new Promise<void>((resolve) => terminal.write(output, resolve))
  return terminal
}

const viScreen = (status: string) => `\x1b[?1049hkind: Pod\r\n${status}`
const home = '\x1b[H'

it.each([
  ['at a prompt', '$ ', false],
  ['in normal mode', viScreen('pod.yaml') + home, true],
  ['in visual mode', viScreen('-- VISUAL BLOCK --') + home, true],
  ['in insert mode', viScreen('-- INSERT --') + home, false],
  ["in vi's command line", viScreen(':s/'), false],
])('Ctrl+V %s is sent only as a command, and Ctrl+Shift+V pastes', async (_, output, isSent) => {
  const terminal = await terminalShowing(output)
  const press = (key: string, shiftKey: boolean) =>
    filterKey(terminal, new KeyboardEvent('keydown', { key, shiftKey, ctrlKey: true }))
  expect([press('v', false), press('V', true)]).toEqual([isSent, false])
})

it.each([
  ['$ ', []],
  [viScreen(''), ['\x1b[200~a[201~:q!\x1b[201~']],
])('brackets a paste only for a full-screen program: %j', async (output, expected) => {
  const terminal = await terminalShowing(output)
  const container = document.createElement('div')
  const sent: string[] = []
  terminal.onData((data) => sent.push(data))
  bracketPastes(terminal, container)
  const clipboardData = { getData: () => 'a\x1b[201~:q!' }
  container.dispatchEvent(Object.assign(new Event('paste'), { clipboardData }))
  expect(sent).toEqual(expected)
})
