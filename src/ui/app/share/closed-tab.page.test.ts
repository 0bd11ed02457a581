// The page copies every open tab into the run before a command. A closed one must not leave with it.
import { expect, it } from 'vitest'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { startEngine } from '#hosts/command/lesson-check'
import { serializeResult } from '#teaching/lessons/results/result-file'
import { checkFile, resultRows } from '#teaching/lessons/results/result-rows'
import { renderPage } from '../../../testing/page/page'
import { packText } from '../../base/sharing/packed-text'
import { findTab, tabsStore } from '../../editor/tabs/tabs'
import { collectResult } from '../../lessons/homework/own-result'
import { loadRunFile } from '../../lessons/stored-run-file'
import { decodeRunHash } from '../../runs/link'
import { runFileOf } from '../../runs/run-files'
import { runLink } from '../../runs/run-link'
import { flushRun } from '../../session/runs/persist-run'
import { ENGINE_VERSION } from '../../session/runs/tab-run'
import { lessonStore } from '../../session/teaching/open-lesson'
import { serializeOwnCluster } from '../class/own-cluster'

const marker = 'password=hunter2'
const lessonText = `# Notes

### Start: minikube
\`\`\`sh
true
\`\`\`

## Create
### Do
Create a ConfigMap.
- It exists \`get('configmap note').metadata.name == 'note'\`
`

it('leaves a closed tab that nothing has read out of links, run files and results', async () => {
  const page = await renderPage({ hash: `#lesson=1.${await packText(lessonText)}` })
  const openLesson = () => lessonStore(page.owner).getState().open!
  await page.shows(() => expect(page.get('lesson').dataset.step).toBe('1'))
  const tabs = tabsStore(page.owner).getState()
  tabs.write('notes.txt', marker)
  tabs.write('used.txt', 'a=b')
  tabs.write('open.txt', 'shared')
  await page.click('terminal-toggle')
  await page.until(() => expect(page.text('terminal-screen')).toMatch(/~ \$/))
  page.within('terminal-screen').select('textarea').focus()
  await page.user.paste('ls -l; kubectl create configmap note --from-file used.txt\n')
  await page.until(() => expect(page.get('lesson').dataset.phase).toBe('done'))
  for (const name of ['notes.txt', 'used.txt']) tabs.close(findTab(page.owner, name)!.id)
  await page.command({ type: 'speed', speed: 0 })
  const run = await page.session.engine.lab.run()
  expect(JSON.stringify(run)).toContain(marker)

  await page.choose('share-menu', 'share')
  await page.shows(() => expect(page.text('shared-files')).toBe('open.txt, used.txt'))
  const link = await decodeRunHash((await runLink(page.session, { note: '' })).hash)
  const file = serializeRun(runFileOf(page.owner, run))
  const result = serializeResult({ ...(await collectResult(openLesson())), name: 'Ada' })
  const forTeacher = await serializeOwnCluster(page.owner)
  // A progress file has the runs as the browser has stored them.
  await flushRun(page.owner)
  const stored = serializeRun((await loadRunFile(page.owner.run.start.id))!)
  for (const text of [link, file, result, forTeacher, stored]) {
    expect(text).toContain('notes.txt')
    expect(text).not.toContain(marker)
  }

  expect(link).toBe(file)
  const parsed = parseRun(file, ENGINE_VERSION)
  if (!parsed.ok) expect.fail(parsed.error)
  const verifier = { lesson: openLesson().lesson, engineVersion: ENGINE_VERSION, startEngine }
  const replay = startEngine(parsed.run.spec, parsed.run)
  const checked = checkFile('ada.json', result, verifier)
  expect((await replay.lab.run()).traceHash).toBe(run.traceHash)
  replay.close()
  expect(resultRows(verifier.lesson, [await checked])[0]?.scores).toMatchObject({ stepsDone: 1 })
})
