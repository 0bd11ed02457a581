import { expect, type Locator, type Page, test } from '@playwright/test'
import { axeViolations } from '../support/axe'
import { holdRequests } from '../support/hold-requests'
import { choose, Playground, small, waitForSave, web } from '../support/page'

const stored = { uid: '1', resourceVersion: '1' }
/** A small cluster, as `kubectl get -o json` prints it. */
const dump = {
  apiVersion: 'v1',
  items: [
    {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name: 'rack-7', ...stored },
      status: { capacity: { cpu: '4', memory: '8Gi', pods: '110' } },
    },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'api', namespace: 'shop', ...stored },
      spec: { nodeName: 'rack-7', containers: [{ name: 'api', image: 'example.com/api:1' }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    },
  ],
  kind: 'List',
}

/** Page object for the manifest editor. */
class Editor extends Playground {
  get tabs(): Locator {
    return this.page.getByTestId('tab')
  }

  tab(name: string): Locator {
    return this.page.locator(`[data-testid="tab"][data-name="${name}"]`)
  }

  get text(): Locator {
    return this.page.getByTestId('editor').locator('.view-lines')
  }

  get messages(): Locator {
    return this.page.getByTestId('messages').locator('li')
  }

  async ready(): Promise<void> {
    await this.open('/', small)
    await expect(this.page.locator('[data-testid="editor"][data-state="ready"]')).toBeVisible()
  }

  /** Drags and drops the files onto the manifest panel. */
  async drop(files: readonly { readonly name: string; readonly text: string }[]): Promise<void> {
    const data = await this.page.evaluateHandle((droppedFiles) => {
      const transfer = new DataTransfer()
      for (const { name, text } of droppedFiles) transfer.items.add(new File([text], name))
      return transfer
    }, files)
    for (const type of ['dragover', 'drop']) {
      await this.page.dispatchEvent('[data-testid="manifest"]', type, { dataTransfer: data })
    }
  }

  async expectAxeClean(): Promise<void> {
    const parts = '[data-testid="manifest"], [role="dialog"], [role="alertdialog"]'
    expect(await axeViolations(this.page, parts)).toEqual([])
  }
}

async function openEditor(page: Page): Promise<Editor> {
  const editor = new Editor(page)
  await editor.ready()
  return editor
}

test('applying manifests and examples', async ({ page }) => {
  const editor = await openEditor(page)

  await test.step('an error from the API server links to its line', async () => {
    await editor.apply(web(1, 'nginx:1.27').replace('containerPort: 80', 'containerPort: 800000'))
    const refused = editor.messages.filter({ hasText: 'containerPort' }).first()
    await expect(refused).toHaveAttribute('data-tone', 'bad')
    await refused.getByRole('button', { name: 'line 19' }).click()
    await expect(page.locator('.monaco-editor .line-numbers.active-line-number')).toHaveText('19')
  })

  await test.step('a dry run shows what would change and changes nothing', async () => {
    await editor.apply(web(1, 'nginx:1.27'))
    await editor.settle()
    await editor.expectReady('web-', 1)
    await editor.write(web(2, 'nginx:1.27'))
    await choose(page, 'apply-menu', 'dry-run')
    const diff = page.getByTestId('diff')
    await expect(
      diff.locator('[data-line="removed"]').filter({ hasText: 'replicas: 1' }),
    ).toBeVisible()
    await expect(
      diff.locator('[data-line="added"]').filter({ hasText: 'replicas: 2' }),
    ).toBeVisible()
    await editor.expectAxeClean()
    await page.keyboard.press('Escape')
    await expect(editor.messages.filter({ hasText: 'configured (server dry run)' })).toBeVisible()
    await expect(page.locator('[data-testid="deployment"][data-name="web"]')).toHaveAttribute(
      'data-wanted',
      '1',
    )
  })

  await test.step('Delete first previews the objects that it would delete', async () => {
    await editor.apply(web(2, 'nginx:1.27'))
    await editor.settle()
    await editor.expectReady('web-', 2)
    await choose(page, 'apply-menu', 'delete')
    await expect(page.getByTestId('delete-preview')).toContainText('1 ReplicaSet, 2 Pods')
    await editor.expectAxeClean()
    await page.getByRole('button', { name: 'Cancel' }).click()
    await editor.settle()
    await editor.expectReady('web-', 2)
    await choose(page, 'apply-menu', 'delete')
    await page.getByTestId('confirm-delete').click()
    await expect(editor.messages.filter({ hasText: 'deployment.apps/web deleted' })).toBeVisible()
    await editor.settle()
    await expect(editor.pods()).toHaveCount(0)
  })

  await test.step('the editor warns about drift in the cluster before Apply reverts it', async () => {
    await editor.apply(web(2, 'nginx:1.27'))
    await editor.settle()
    await editor.expectReady('web-', 2)
    const drift = page.locator('[data-testid=line-note][data-type=drift]')
    await expect(drift).toHaveCount(0)
    await editor.act(editor.readyPods('web-').first(), 'Scale web to 3')
    await editor.until(drift)
    await expect(drift).toHaveText('the cluster has 3')
    await page.getByTestId('apply').click()
    await editor.until(drift, { count: 0 })
    await expect(page.getByTestId('progress')).toHaveCount(0)
  })

  await test.step("a line's sign and its key open the line's picture, and mark both", async () => {
    const closeUp = page.getByTestId('close-up')
    const sign = page.getByRole('button', { name: /Show what replicas does/ })
    await sign.click()
    await expect(closeUp.locator('[data-lit]').first()).toBeInViewport({ ratio: 1 })
    await expect(sign).toHaveAttribute('aria-current', 'true')
    await editor.expectAxeClean()
    await sign.press('ControlOrMeta+k')
    await page.getByTestId('palette').getByRole('combobox').press('Escape')
    await expect(page.getByTestId('palette')).toHaveCount(0)
    await sign.press('ArrowDown')
    await page.keyboard.press('Enter')
    await expect(closeUp).toHaveAttribute('data-kind', 'labels')
    await expect(closeUp.getByRole('table')).toBeVisible()
    await editor.expectAxeClean()
    await page.locator('.view-line', { hasText: 'replicas:' }).click({ position: { x: 40, y: 8 } })
    await page.keyboard.press('End')
    await page.keyboard.type('0')
    await expect(closeUp).toHaveAttribute('data-kind', 'labels')
    await expect(sign).toBeVisible()
    await page.keyboard.press('Alt+Enter')
    await expect(closeUp).toHaveAttribute('data-kind', 'controller')
    await expect(closeUp).toContainText('Edit not applied')
    await closeUp.getByRole('button', { name: 'Close the close-up' }).click()
  })

  await test.step('fields that are stored but not simulated are marked and reported', async () => {
    const text = web(1, 'nginx:1.27').replace('    spec:\n', '    spec:\n      hostIPC: true\n')
    await editor.apply(text)
    await expect(page.locator('.monaco-editor .stored-only')).toContainText('hostIPC')
    const note = page.getByTestId('messages').locator('[data-tone="note"]')
    await expect(note).toContainText('spec.template.spec.hostIPC is stored, not simulated')
  })

  await test.step('an example can be found, opened and applied, and behaves as described', async () => {
    await page.getByTestId('examples').click()
    await expect(page.getByTestId('gallery-search')).toBeFocused()
    await editor.expectAxeClean()
    await page.keyboard.type('my container keeps failing')
    await expect(page.getByTestId('example').first()).toContainText('CrashLoopBackOff')
    await expect(page.getByTestId('example-watch')).toContainText('before each restart')
    await page.getByTestId('apply-example').click()
    await expect(editor.tab('crash.yaml')).toHaveAttribute('aria-selected', 'true')
    await expect(editor.messages.filter({ hasText: 'deployment.apps/crash created' })).toBeVisible()
    await editor.until(editor.pods('[data-state="backing-off"]'))
  })

  await test.step("the response from an example web server shows the page's text", async () => {
    await page.getByTestId('examples').click()
    await expect(page.getByTestId('gallery-search')).toBeFocused()
    await page.keyboard.type('web page as a file')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(editor.messages.filter({ hasText: 'service/site created' })).toBeVisible()
    await editor.advance('30s')
    await expect(editor.service('site')).toHaveAttribute('data-endpoints', '2')
    await editor.act(editor.service('site'), 'Show details')
    await page.getByTestId('send-request').click()
    await expect(page.getByTestId('answer-text')).toHaveText('Hello from a ConfigMap')
  })
})

test('getting text into the editor', async ({ page }) => {
  const editor = await openEditor(page)

  await test.step('pasting extracts a manifest from a heredoc, and Ctrl+Z restores the pasted text', async () => {
    const config = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n\u00a0 name: pasted'
    await editor.write(`$ kubectl apply -f - <<EOF\n${config}\nEOF\n`)
    await expect(page.getByTestId('notice')).toContainText('Cleaned up what you pasted')
    await page.getByTestId('apply').click()
    await expect(editor.messages.filter({ hasText: 'configmap/pasted created' })).toBeVisible()
    await expect(editor.text).not.toContainText('kubectl')
    await editor.text.click()
    await page.keyboard.press('ControlOrMeta+z')
    await expect(editor.text).toContainText('kubectl')
  })

  await test.step("autocomplete offers suggestions and doesn't interfere with typing", async () => {
    const { keyboard } = page
    const suggestions = page.locator('.suggest-widget.visible .monaco-list-row')
    await page.getByTestId('new-tab').click()
    await expect(page.locator('.monaco-editor.focused')).toBeVisible()
    for (const [typed, suggested] of [
      ['api', 'apiVersion'],
      ['v1', 'v1'],
    ] as const) {
      await keyboard.type(typed)
      await expect(suggestions.first()).toHaveAttribute('aria-label', new RegExp(`^${suggested},`))
      await keyboard.press('Enter')
    }
    await keyboard.type('kind: ConfigMap')
    await keyboard.press('Enter')
    await keyboard.type('metadata: {name: typed}')
    await page.getByTestId('apply').click()
    await expect(editor.messages.filter({ hasText: 'configmap/typed created' })).toBeVisible()
  })

  await test.step('partners are framed, and completion goes on from a field to its values', async () => {
    const { keyboard } = page
    const suggestion = page.locator('.suggest-widget.visible .monaco-list-row').first()
    const suggest = async (typed: string, suggested: string, ...keys: string[]) => {
      await keyboard.type(typed)
      await expect(suggestion).toHaveAttribute('aria-label', new RegExp(`^${suggested}(,|$)`))
      for (const key of keys) await keyboard.press(key)
    }
    const accept = (typed: string, suggested: string) => suggest(typed, suggested, 'Enter')
    const pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: reader, labels: {app: reader}}\n'
    await editor.write(`${pod}spec:\n  containers:\n  - name: main\n    envFrom:\n    - c`)
    await accept('onf', 'configMapRef')
    await suggest('ty', 'typed', 'Tab')
    await expect(editor.text).toContainText(/configMapRef:\s+name:\styped/)

    await editor.write(`${pod}---\napiVersion: v1\nkind: Service\nmetadata: {name: reader}\n`)
    await accept('spe', 'spec')
    // The line is still blank, and at the end of the second document.
    await expect(page.locator('.suggest-widget.visible')).toContainText('clusterIP')
    await accept('selec', 'selector')
    await accept('', 'app: reader')
    await expect(page.locator('.monaco-editor .partner')).toHaveCount(2)

    // Enter keeps a typed name, but accepts a chosen one, and completes one of a field's fixed values.
    const service =
      'apiVersion: v1\nkind: Service\nmetadata: {name: s}\nspec:\n  selector:\n    app:'
    await editor.write(`${pod}---\n${service}`)
    await suggest(' read', 'reader', 'Enter', 'Backspace')
    await accept('type: NodeP', 'NodePort')
    await expect(editor.text).toContainText(/app:\sread\s+type:\sNodePort$/)
    await editor.write(`${pod}---\n${service}`)
    await suggest(' read', 'reader', 'ArrowDown', 'Enter')
    await expect(editor.text).toContainText(/selector:\s+app:\sreader$/)
  })

  await test.step('the terminal leaves the text its room, and the summary stands for the results', async () => {
    await page.setViewportSize({ width: 1366, height: 657 })
    await page.getByTestId('terminal-toggle').click()
    await editor.apply(web(1, 'nginx:1.27'))
    await expect(page.getByTestId('outcome')).toBeVisible()
    await expect(page.getByTestId('messages')).toBeHidden()
  })

  await test.step('a refused Apply returns the focus, and shows the line in place of the cursor', async () => {
    const fixed = (color: string) =>
      `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: fixed}\nimmutable: true\ndata:\n  color: ${color}\n${'# filler\n'.repeat(30)}`
    await editor.apply(fixed('blue'))
    await editor.apply(fixed('red'))
    await expect(page.getByTestId('editor').getByRole('textbox')).toBeFocused()
    await expect(page.getByTestId('line-note').filter({ hasText: 'refused' })).toBeInViewport()
    await expect(editor.text).toContainText(/color:\sred/)
    await page.getByTestId('terminal-toggle').click()
  })

  await test.step('dropped manifests open in tabs, and other files are reported as skipped', async () => {
    await editor.drop([
      { name: 'one.yaml', text: 'kind: One\n' },
      { name: 'two.yml', text: 'kind: Two\n' },
      { name: 'photo.png', text: 'not a manifest' },
    ])
    await expect(editor.tab('one.yaml')).toBeVisible()
    await expect(editor.tab('two.yml')).toHaveAttribute('aria-selected', 'true')
    await expect(editor.text).toContainText('Two')
    await expect(page.getByTestId('notice')).toContainText('Skipped 1')
  })

  await test.step("the editor follows the page's color scheme", async () => {
    const background = page.locator('.monaco-editor-background').first()
    const surface = () =>
      page.evaluate(() => {
        const probe = document.body.appendChild(document.createElement('i'))
        probe.style.background = 'var(--surface)'
        return getComputedStyle(probe).backgroundColor
      })
    const light = await surface()
    await expect(background).toHaveCSS('background-color', light)
    await page.emulateMedia({ colorScheme: 'dark' })
    await expect.poll(surface).not.toBe(light)
    await expect(background).toHaveCSS('background-color', await surface())
  })

  await test.step('Export has the applied objects', async () => {
    await choose(page, 'share-menu', 'export')
    await expect(page.getByTestId('export-preview')).toContainText('name: typed')
    await editor.expectAxeClean()
    await page.keyboard.press('Escape')
  })

  await test.step('a dropped dump becomes a copy, which survives a reload', async () => {
    await editor.drop([{ name: 'cluster.json', text: JSON.stringify(dump) }])
    await page.getByTestId('copy-start').click()
    await expect(page.getByTestId('copy-report')).toHaveAttribute('data-same', 'true')
    await editor.expectAxeClean()
    await page.keyboard.press('Escape')
    await choose(page, 'page-menu-toggle', 'runs')
    await expect(page.getByRole('region', { name: 'Earlier runs' })).toBeVisible()
    await waitForSave(page)
    await page.reload()
    await expect(editor.machine('rack-7')).toBeVisible()
    await choose(page, 'share-menu', 'share')
    await expect(page.getByTestId('copy-warning')).toBeVisible()
  })
})

test('working with tabs @nightly', async ({ page }) => {
  const editor = await openEditor(page)

  await test.step('by keyboard alone: create a tab, type, format, dry run, apply, delete', async () => {
    const { keyboard } = page
    const tabTo = async (target: Locator) => {
      const hasFocus = () => target.evaluate((element) => element.contains(document.activeElement))
      for (let presses = 0; presses < 80 && !(await hasFocus()); presses += 1)
        await keyboard.press('Tab')
      expect(await hasFocus()).toBe(true)
    }
    const chooseByKeys = async (name: string) => {
      await tabTo(page.getByTestId('apply-menu'))
      await keyboard.press('Enter')
      await expect(page.getByRole('menuitem').first()).toBeFocused()
      await keyboard.type(name)
      await expect(page.getByRole('menuitem', { name }).first()).toBeFocused()
      await keyboard.press('Enter')
    }
    await tabTo(page.getByTestId('new-tab'))
    await keyboard.press('Enter')
    await expect(editor.tabs).toHaveCount(2)
    await expect(page.locator('.monaco-editor.focused')).toBeVisible()
    await keyboard.insertText('{apiVersion:   v1, kind: ConfigMap,\n  metadata: {name: keys}}')
    await keyboard.press('Shift+Alt+F')
    await expect(editor.text).toContainText('apiVersion: v1')
    await expect(editor.text.locator('.view-line')).toHaveCount(4)

    await keyboard.press('Escape')
    await chooseByKeys('Dry')
    await expect(page.getByTestId('differences')).toContainText('would be created')
    await tabTo(page.getByTestId('apply-differences'))
    await keyboard.press('Enter')
    await expect(editor.messages.filter({ hasText: 'configmap/keys created' })).toBeVisible()

    await chooseByKeys('Delete')
    await expect(page.getByTestId('delete-preview')).toContainText('configmap/keys')
    await tabTo(page.getByTestId('confirm-delete'))
    await keyboard.press('Enter')
    await expect(editor.messages.filter({ hasText: 'configmap/keys deleted' })).toBeVisible()

    await tabTo(editor.tab('untitled.yaml'))
    await keyboard.press('F2')
    await expect(page.getByTestId('tab-name')).toBeFocused()
    await keyboard.type('keys')
    await keyboard.press('Enter')
    await expect(editor.tab('keys.yaml')).toBeFocused()
    await keyboard.press('ArrowLeft')
    await expect(editor.tab('web.yaml')).toHaveAttribute('aria-selected', 'true')
  })

  await test.step('tabs can be created, renamed, closed and reopened, and survive a reload', async () => {
    await page.getByTestId('new-tab').click()
    await expect(editor.tabs).toHaveCount(3)
    await editor.write('kind: ConfigMap # mine\n')
    await editor.tab('untitled.yaml').dblclick()
    await page.getByTestId('tab-name').fill('mine.yaml')
    await page.keyboard.press('Enter')
    await expect(editor.tab('mine.yaml')).toHaveAttribute('aria-selected', 'true')

    await page.reload()
    await expect(editor.tab('mine.yaml')).toHaveAttribute('aria-selected', 'true')
    await expect(editor.text).toContainText('# mine')

    await editor.tab('mine.yaml').focus()
    await page.keyboard.press('Delete')
    await page.getByTestId('confirm-close').click()
    await expect(editor.tabs).toHaveCount(2)
    await page.getByTestId('tab-menu').click()
    await page.getByRole('menuitem', { name: /Reopen mine/ }).click()
    await expect(editor.text).toContainText('# mine')
  })
})

test('parts of the editor fail to start @nightly', async ({ page }) => {
  const editor = new Editor(page)
  const throwing = { contentType: 'text/javascript', body: 'throw new Error("unsupported")' }

  await test.step('without Monaco, a plain textarea can apply manifests', async () => {
    await page.route(/assets\/monaco-.*\.js/, (route) => route.fulfill(throwing))
    await editor.open('/', small)
    const field = page.locator('[data-testid="editor"][data-mode="plain"] textarea')
    await field.fill(web(1, 'nginx:1.27'))
    await page.getByTestId('apply').click()
    await editor.untilReady('web-', 1)
    await editor.expectAxeClean()
  })

  await test.step('without the YAML worker, the page reports it and Apply still works', async () => {
    await page.unrouteAll()
    await page.route(/assets\/yaml\.worker.*\.js/, (route) => route.fulfill(throwing))
    await page.reload()
    await editor.apply('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: mine}\n')
    await expect(editor.messages.filter({ hasText: 'configmap/mine created' })).toBeVisible()
    await expect(page.getByTestId('manifest')).toContainText(
      'Autocomplete and inline errors are unavailable',
    )
  })
})

test('Apply works before Monaco has loaded, and the first hover loads the descriptions', async ({
  page,
}) => {
  const editor = new Editor(page)
  const applied = editor.messages.filter({ hasText: 'created' }).first()
  const area = page.locator('.plain-editor')
  const releaseMonaco = await holdRequests(page, /assets\/monaco-.*\.js/)
  await editor.open('/', small)
  await page.getByTestId('apply').click()
  await expect(applied).toBeVisible()

  await test.step("Monaco takes over the textarea's errors, selection and undo", async () => {
    const first = await area.inputValue()
    await area.fill(first.replace('containerPort: 80', 'containerPort: 800000'))
    await page.getByTestId('apply').click()
    const refused = editor.messages.filter({ hasText: 'containerPort' }).first()
    await refused.getByRole('button', { name: /^line/ }).click()
    await expect(area).toBeFocused()
    releaseMonaco()
    await expect(page.locator('.monaco-editor.focused .squiggly-error')).toBeVisible()
    await expect(page.locator('.monaco-editor .selected-text').first()).toBeVisible()
    await page.keyboard.press('ControlOrMeta+Z')
    await expect(editor.text).not.toContainText('800000')
    await page.keyboard.press('ControlOrMeta+Home')
  })

  await editor.text.getByText('replicas', { exact: true }).hover()
  await expect(page.getByText('Number of desired pods')).toBeVisible()
})
