// The lesson that teaches Add, in which one tab is the learner's own from the first step to the last.
import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'
import { isAddOffered } from '../session/work/add-menu'
import { lessonsOf, openBuiltInLesson } from './courses'
import { openStep } from './opening'

type Rendered = Awaited<ReturnType<typeof renderPage>>

const own = `# My blog
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wordpress
spec:
  replicas: 1
  selector:
    matchLabels:
      app: wordpress
  template:
    metadata:
      labels:
        app: wordpress
    spec:
      containers:
        - name: wordpress
          image: wordpress:7.2
          ports:
            - containerPort: 80
`

const ownService = `apiVersion: v1
kind: Service
metadata: { name: wordpress }
spec: { selector: { app: wordpress }, ports: [{ port: 80 }] }
`

const lesson = lessonsOf('lesson').find(({ id }) => id === 'build-an-app')!
const tabsOf = (page: Rendered) => page.owner.editor.files().filter(({ text }) => text !== '')
const showsStep = (page: Rendered, step: number) =>
  page.shows(() => expect(page.get('lesson').dataset.step).toBe(String(step)))

it.each([
  ['build-an-app', true],
  ['first-manifest', false],
])('in the homework %s, whether Add is offered is %s', async (id, isOffered) => {
  const page = await renderPage({ hash: `#lesson=${id}&solutions=off` })
  await showsStep(page, 1)
  expect(isAddOffered(page.owner)).toBe(isOffered)
})

it('is offered by Learn until it has begun', async () => {
  const page = await renderPage()
  await page.click('learn')
  await page.shows(() => expect(page.has('learn-add-lesson')).toBe(true))
  await page.click('learn-add-lesson')
  await page.shows(() => expect(page.get('lesson').dataset.id).toBe('build-an-app'))
  await page.click(page.all('lesson-choice')[0]!)
  await page.click('learn')
  await page.shows(() => expect(page.text('learn-suggestion')).toContain('Continue: Build an app'))
  expect(page.has('learn-add-lesson')).toBe(false)
})

it("keeps the learner's tab when another step is opened", async () => {
  const page = await renderPage({ hash: '#lesson=build-an-app', windowWidth: 1366 })
  await showsStep(page, 1)
  await page.click(page.all('lesson-choice')[0]!)
  await page.apply(own)
  await page.until(() => expect(page.get('lesson').dataset.phase).toBe('done'))

  // The skipped step's solution adds its block to her text.
  void openStep(page.owner, 2)
  await showsStep(page, 3)
  expect(tabsOf(page).map(({ name }) => name)).toEqual(['blog.yaml'])
  const grown = tabsOf(page)[0]!.text
  expect(grown).toContain(own)
  expect(grown).toContain('kind: Service')

  // A new cluster gets only the first block, and her tab is ahead of it.
  void openBuiltInLesson(page.owner, lesson, 1)
  await showsStep(page, 2)
  expect(tabsOf(page)).toMatchObject([{ name: 'blog.yaml', text: grown }])
  await page.click(page.all('lesson-choice')[0]!)
  await page.click('apply')
  await page.until(() => expect(page.get('lesson').dataset.phase).toBe('done'))
})

it('has one WordPress after Add and Solution, also next to the tab of an earlier attempt', async () => {
  const page = await renderPage({ hash: '#lesson=build-an-app', windowWidth: 1366 })
  const blog = () => tabsOf(page).find(({ name }) => name === 'blog.yaml')?.text
  const add = async (id: string, submenu?: string) => {
    await page.click(page.all('lesson-choice')[0]!)
    await page.click('add')
    if (submenu) await page.click(page.role('menuitem', new RegExp(submenu)))
    await page.click(await page.shows(() => page.select(`[role="menuitem"][data-add="${id}"]`)))
  }
  const expectSolutionToKeep = async (added: string) => {
    await page.shows(() => expect(blog()).toContain(added))
    const before = blog()
    await page.click(page.role('button', 'Solution'))
    await page.click('lesson-run')
    await page.until(() => expect(page.get('lesson').dataset.phase).toBe('done'))
    expect(blog()).toBe(before)
  }
  await showsStep(page, 1)
  const earlier = `${own}---\n${ownService}`
  page.owner.editor.open('my-blog.yaml', earlier)
  page.owner.editor.showFile('blog.yaml')
  await add('wordpress', 'A web app')
  await expectSolutionToKeep('name: wordpress\nspec:')
  await page.click('lesson-next')
  await showsStep(page, 2)
  await add('service')
  await expectSolutionToKeep('kind: Service\nmetadata:\n  name: wordpress\n')
})
