import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'
import { findIdleShell, shellKeyboardsStore } from '../commands/shell/shell-keyboard'

it('refuses `lab diagnose` in a challenge until a hint, also after a reload', async () => {
  const page = await renderPage({ hash: '#lesson=down-after-release' })
  const hintButton = () => page.role('button', /Hint/)
  const expectOutput = (pattern: RegExp) =>
    page.until(() => expect(page.text('terminal-screen')).toMatch(pattern), { within: '10s' })
  const type = async (line: string) => {
    if (!page.has('terminal-screen')) await page.click('terminal-toggle')
    await expectOutput(/~ \$/)
    page.within('terminal-screen').select('textarea').focus()
    await page.user.paste(`${line}\n`)
  }
  await page.shows(hintButton)
  await type('lab diagnose; echo first $?')
  await expectOutput(/lab: Causes and advice are hidden until you take a hint\.\s*first 2/)

  // Run types a lesson's script this way.
  const keyboards = shellKeyboardsStore(page.session).getState()
  keyboards[findIdleShell(page.session)!]!.typeLine('lab diagnose > /dev/null; echo script $?')
  await expectOutput(/script 0/)
  await type('lab diagnose; echo second $?')
  await expectOutput(/second 2/)

  await page.reload()
  await page.shows(hintButton)
  await type('lab diagnose; echo reloaded $?')
  await expectOutput(/reloaded 2/)

  await page.click(hintButton())
  await type('lab diagnose; echo hinted $?')
  await expectOutput(/hinted 0/)
})
