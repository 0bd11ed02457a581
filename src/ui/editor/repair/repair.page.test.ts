import { fireEvent } from '@testing-library/dom'
import { expect, it } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'
import { setExercise } from '../../session/teaching/spoilers'
import { activeTab, tabsStore } from '../tabs/tabs'

const manifest = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers:
    - name: web
      image: nginx:1.27
      resources:
        limits:
          memory: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
`

it('repairs a slip on request, blames no other line, and suggests a value', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  const offers = (text: string) => page.shows(() => expect(page.text('offers')).toContain(text))
  const unparsed = manifest.replace('      image', '    image')
  await page.write(unparsed)
  await offers('Line 10: image belongs to the container. Indent it by 2 spaces more.')
  expect(page.texts('line-note').join()).not.toContain('no pods')
  await page.click('apply')
  await page.shows(() => expect(page.text('messages')).toContain("isn't valid YAML. line 10"))
  // The second press arrives before the first one has changed the text.
  fireEvent.click(page.get('repair'))
  fireEvent.click(page.get('repair'))
  await page.shows(() => expect([page.has('repair'), page.has('messages')]).toEqual([false, false]))
  expect(page.text('notice')).toContain('Changed line 10')
  await page.click('undo')
  await offers('Line 10')

  // The second click of a double click would land on the next offer's button.
  fireEvent.click(page.get('repair'), { detail: 2 })
  await page.wait(1000)
  expect(page.text('notice')).toContain('Restored line 10')

  // The API server names the Pod's metadata, and creates the Service.
  await page.write(manifest.replace('  name: web\n  labels:\n  ', 'name: web\nlabels:\n'))
  await offers(
    'Line 4: name belongs under metadata. Indent it and the next 2 lines by 2 spaces more.',
  )
  await page.click('apply')
  await page.until(() => expect(page.text('messages')).toContain('may not be empty line 4'))
  await page.advance('5s')
  expect(page.texts('line-note').join()).not.toMatch(/no pods|no endpoints/)

  await page.write(manifest.replace('1Gi', '1GB'))
  await offers('Use 1Gi')
  await page.click('apply')
  await page.until(() => expect(page.text('messages')).toMatch(/regular expression.*Use 1Gi/))
  setExercise(page.owner, 0)
  await page.shows(() => expect(page.has('suggested-value')).toBe(false))
  await page.write(unparsed)
  await offers('Line 10')
})

it("marks a label's typo in each of its three places alone, and repairs it", async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  const lines = web(1, 'nginx:1.27').split('\n')
  const problems = () =>
    [...page.get('manifest').querySelectorAll<HTMLElement>('li[data-problem]')].map(({ dataset }) =>
      Number(dataset.line),
    )
  for (const line of [9, 13, 27]) {
    await page.write(lines.with(line - 1, lines[line - 1]!.replace('web', 'wbe')).join('\n'))
    const offer = `Line ${line}: wbe differs from 2 other lines. Did you mean web?`
    await page.shows(() => expect(page.text('offers')).toContain(offer))
    await page.shows(() => expect(problems()).toEqual([line]))
    await page.click('apply')
    if (line < 27) await page.until(() => expect(page.text('messages')).toContain(`line ${line}`))
    await page.advance('10s')
    await page.shows(() => expect(problems()).toEqual([line]))
    expect(
      page
        .text('manifest')
        .match(/Did you mean [\w=]+/g)
        ?.join(),
    ).not.toContain('wbe')
    await page.click('suggested-value')
    await page.shows(() =>
      expect(activeTab(tabsStore(page.owner).getState()).text).toBe(lines.join('\n')),
    )
  }
})
