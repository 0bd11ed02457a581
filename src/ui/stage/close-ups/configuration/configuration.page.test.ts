import { expect, it } from 'vitest'
import { renderPage } from '../../../../testing/page/page'
import { setExercise } from '../../../session/teaching/spoilers'
import { openCloseUp } from '../../../session/view/direction-state'

const manifest = `
apiVersion: v1
kind: Secret
metadata: {name: keys}
stringData: {password: sesame}
---
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  containers:
    - name: main
      image: nginx
      envFrom: [{prefix: DB_, secretRef: {name: keys}}]
      env: [{name: URL, value: 'db://$(DB_password)'}]
`

it("hides a Secret's values until the user asks, and the forecast in an exercise", async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const frame = () => page.get('close-up')
  await page.apply(manifest)
  await page.advance('30s')
  await page.apply(manifest.replace('sesame', 'barley'))
  await page.advance('2s')
  openCloseUp(page.session.page, {
    kind: 'configuration',
    objects: { type: 'objects', resource: 'pods', name: 'app' },
  })
  await page.shows(() => expect(frame().textContent).toContain('stays until the container'))
  expect(frame().innerHTML).not.toMatch(/sesame|barley/)

  await page.click(page.within('close-up').role('button', 'Show values'))
  await page.shows(() =>
    expect(frame().textContent).toMatch(
      /YmFybGV5 base64 of barley.*DB_password sesame.*URL db:\/\/sesame/,
    ),
  )

  setExercise(page.session.page, 0)
  await page.shows(() => expect(frame().textContent).toContain('DB_password sesame out of date'))
})
