// Applies each example over the demo, and opens the picture of each of its lines.
// examples.txt has the results, and `-u` rewrites it.
import { expect, it } from 'vitest'
import { placesText } from '../../lab/explanations/result'
import { newClusterDefaults } from '../../lab/spec/spec'
import { openExampleTab, requestEditorAction } from '../../ui/editor/editor-commands'
import { examples } from '../../ui/editor/examples'
import { beginFirstVisit } from '../../ui/welcome/welcome-state'
import { faultyPictures } from '../page/line-pictures'
import { renderPage } from '../page/page'

/** The examples whose point is that something doesn't work. */
const broken =
  `crash no-image no-command oom memory-pressure network-policy wrong-selector not-ready
liveness impatient too-big anti-affinity gate failing-job job-deadline missing-config quota non-root
dead-webhook validating-policy exec-probe`.split(/\s/)
const transcript: string[] = []

const needsAddOns = /Ingress|Gateway|HorizontalPodAutoscaler|PersistentVolume|ReadWrite/

it.each(examples)('DG11: $id ends with a result, and its lines have pictures', async (example) => {
  const spec = { masters: 1, ...(needsAddOns.test(example.yaml) && newClusterDefaults) }
  const page = await renderPage({ spec, run: { isFirstVisit: true } })
  beginFirstVisit(page.session)
  await page.until(() => expect(page.session.lab.get()?.traffic).toHaveLength(1), { every: '5s' })
  openExampleTab(page.owner, example)
  await page.wait()
  requestEditorAction(page.owner, 'apply')
  await page.wait()
  const alarms = new Set<string>()
  const report = () => page.session.lab.get()?.report
  for (let seconds = 1; seconds < 30 || (report()?.isOpen && seconds < 800); seconds *= 3) {
    await page.advance(`${seconds}s`)
    const line = page.get('narrator').querySelector<HTMLElement>('span[data-tone]')!
    expect(line.textContent).not.toMatch(/welcome|traffic was/)
    if (/bad|warn/.test(line.dataset.tone ?? '')) alarms.add(line.textContent)
  }
  expect(report()?.isOpen).toBe(false)
  expect(alarms.size > 0, [...alarms].join('\n')).toBe(broken.includes(example.id))
  // The times and measurements depend on when the page's requests arrive.
  const result = `${example.id}: ${placesText(report()!)}`.replace(' No visit failed.', '')
  transcript.push(
    result
      .replace(/ after (less than )?\d+ (s|min)[^.]*\./, ' after …')
      .replace(/\d+ min( \d+ s)?|\d+ (s|times)\b/g, '…')
      .replace(/ Kubernetes waited [^.]*\./, '')
      .replace(/[\d.]{7,}|\d+(%|Ki)|worker-\d/g, '…')
      .trim(),
  )
  expect(await faultyPictures(page)).toEqual([])
})

it('has these results', () => expect(transcript.join('\n')).toMatchFileSnapshot('examples.txt'))
