import { expect, test } from '@playwright/test'
import { holdRequests } from '../support/hold-requests'
import { minimal, Playground, small, tallViewport } from '../support/page'
import { TypedShell } from '../support/typed-shell'

test.use({ viewport: tallViewport })

test('the terminal @smoke', async ({ page }) => {
  const playground = new Playground(page)
  const loadTerminal = await holdRequests(page, '**/terminal-panel-*.js')
  await playground.open('/', minimal)

  await test.step('runs commands beside the stage', async () => {
    await page.keyboard.press('Backquote')
    const screen = page.getByTestId('terminal-screen')
    await page.keyboard.type('echo $((6*')
    await expect(screen).toHaveCount(0)
    loadTerminal()
    await page.keyboard.type('7))nd')
    await expect(screen.getByRole('textbox', { name: 'Type a command' })).toBeFocused()
    await expect(screen).toContainText(/Type help for more\.\s*~ \$/)
    await page.keyboard.press('Enter')
    await expect(screen).toContainText(/42nd\s*~ \$/)
    // xterm's viewport must be transparent, so that the padding around the text has the screen's
    // color.
    const margin = screen.locator('.xterm-viewport')
    await expect(margin).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)')
    await page.keyboard.type('kubectl get no')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await expect(screen).toContainText('control-plane')
    await page.keyboard.type("printf '<b>%s</b>\\n' bold")
    await page.keyboard.press('Enter')
    await expect(screen).toContainText('<b>bold</b>')
    await page.keyboard.type('kubectl explain node | head -n 5')
    await page.keyboard.press('Enter')
    await expect(screen).toContainText('Node is a worker node')
    await page.keyboard.type('sleep 1000')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Control+C')
    await expect(screen).toContainText('^C')
    await page.keyboard.type('exit')
    await page.keyboard.press('Enter')
    await expect(page.getByTestId('terminal-end')).toContainText('The shell has ended')
    await page.getByRole('button', { name: 'Close tab' }).click()
    await expect(page.getByTestId('terminal')).toHaveCount(0)
  })

  await test.step('opens a shell in a container', async () => {
    await playground.deploy(1)
    await playground.expectReady('web-', 1)
    const [name] = await playground.podNames()
    await playground.act(playground.pods().first(), 'Open a shell')
    await new TypedShell(page).run('hostname; echo done', new RegExp(`${name}\\s*done`))
  })
})

test('the terminal and the editor', async ({ page, context }) => {
  const playground = new Playground(page)
  await playground.open('/', small)
  const shell = new TypedShell(page)

  await test.step("the history has Apply's command, which runs while the clock is paused", async () => {
    await playground.apply('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: milk}\n')
    await expect(page.getByTestId('messages')).toContainText('configmap/milk created')
    await page.locator('[data-testid="tab"]').first().focus()
    await page.keyboard.press('Backquote')
    await expect(shell.screen).toContainText('~ $')
    await shell.focus()
    await page.keyboard.press('ArrowUp')
    await expect(shell.screen).toContainText('~ $ kubectl apply -f milk.yaml')
    await page.keyboard.press('Enter')
    await expect(shell.screen).toContainText('configmap/milk unchanged')
  })

  await test.step("typing goes on under a command, and Ctrl+Z takes the command's change back", async () => {
    const text = page.locator('.view-lines')
    await shell.run('sleep 12; sed -i "1i # first" milk.yaml; echo "# last" >> milk.yaml')
    await text.getByText('ConfigMap').click()
    await page.keyboard.press('End')
    await page.keyboard.type(' # mi')
    await playground.advance('15s')
    await expect(text).toContainText('# last')
    await page.keyboard.type('ne')
    await expect(text).toContainText(/ConfigMap\s#\smine/)
    for (let presses = 0; presses < 2; presses++) await page.keyboard.press('ControlOrMeta+Z')
    await expect(text).not.toContainText(/first|last/)
    await expect(text).toContainText(/ConfigMap\s#\smi/)
    await shell.focus()
  })

  await test.step('by keyboard alone: create, edit, exec, curl, paste, proxy', async () => {
    await shell.run('kubectl create deployment web --image=nginx', 'deployment.apps/web created')
    await playground.settle()
    await playground.expectDeployed('web', 1)

    await shell.run(
      'kubectl create deployment tea --image=nginx --dry-run=client -o yaml > tea.yaml',
    )
    await shell.run('vi +8 tea.yaml', /yaml\s*~ \$ vi \+8 tea\.yaml/)
    await expect(page.getByTestId('awaited')).toContainText('vi +8 tea.yaml waits in the terminal')
    await expect(page.getByRole('textbox', { name: /^Manifest in YAML/ })).toBeFocused()
    await page.keyboard.press('End')
    await page.keyboard.press('Backspace')
    await page.keyboard.type('2')
    await page.keyboard.press('ControlOrMeta+S')
    await expect(page.getByTestId('awaited')).toHaveCount(0)
    await shell.run('kubectl apply -f tea.yaml', 'deployment.apps/tea created')
    await playground.settle()
    await playground.expectDeployed('tea', 2)

    await shell.run('kubectl edit deployment tea')
    await shell.replaceInTab('  replicas: 2', '  replicas: -3')
    await expect(shell.screen).toContainText('error: deployments.apps "tea" is invalid')
    await expect(page.locator('.view-lines')).toContainText('spec.replicas: Invalid value: -3')
    await shell.replaceInTab('  replicas: -3', '  replicas: 3')
    await expect(shell.screen).toContainText('deployment.apps/tea edited')
    await playground.settle()
    await playground.expectDeployed('tea', 3)
    // Each save has closed a tab whose completions were still on their way.
    expect(await page.pageErrors()).toEqual([])

    await shell.run('kubectl exec -it deploy/web -- bash', 'root@web-')
    await shell.run('echo green > /usr/share/nginx/html/index.html; hostname -i > /tmp/ip; exit')
    await shell.run('ip=$(kubectl exec deploy/web -- cat /tmp/ip)')
    await shell.run('kubectl exec deploy/tea -- curl -s $ip; echo code=$?', /green\s*code=0/)

    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    const pasted = '$ k create configmap \\\n  mint\nmint created\n$ rev <<E\nmaerc\nE\n'
    await page.evaluate((text) => navigator.clipboard.writeText(text), pasted)
    await page.keyboard.press('ControlOrMeta+V')
    await expect(shell.screen).toContainText(/configmap\/mint created.*cream/s)
    await page.keyboard.type('echo A')
    await page.keyboard.insertText(' dictated ')
    await page.keyboard.type('b | tr " " -\n')
    await expect(shell.screen).toContainText('A-dictated-b')

    await shell.run('kubectl proxy', 'Starting to serve on 127.0.0.1:8001')
    await page.getByRole('button', { name: 'New shell' }).press('Enter')
    await expect(shell.screen).not.toContainText('Starting to serve')
    await shell.run('curl -s localhost:8001/version | jq .gitVersion', '"v1.')
  })

  await test.step("Vim's keys load when they are turned on, and return to the prompt", async () => {
    const status = page.getByTestId('vim-status')
    const text = page.getByRole('textbox', { name: /^Manifest in YAML/ })
    await shell.run('printf "a: 1\\nb: 2\\n" > v.yaml; vi v.yaml; vi v.yaml; tr " \\n" _, < v.yaml')
    const loaded = page.waitForRequest(/vim-keys/)
    await page.getByRole('switch', { name: 'Vim keys' }).press('Space')
    await loaded
    await expect(status).toContainText('NORMAL')
    await expect(text).toBeFocused()
    await page.keyboard.type('ddV>:q\n')
    await expect(status).toContainText('E37: No write since last change')
    await page.keyboard.press('Escape')
    await page.keyboard.press('Tab')
    await expect(text).not.toBeFocused()
    await text.focus()
    await page.keyboard.type(':wq\n')
    await expect(text).toBeFocused()
    await page.keyboard.press('Control+V')
    await expect(status).toContainText('VISUAL BLOCK')
    await page.keyboard.press('Escape')
    await page.keyboard.type('oextra')
    await page.keyboard.press('Escape')
    await page.keyboard.type(':g/extra/d\n:%s/2/3/\n:w\ndd:q!\n')
    await expect(shell.screen).toContainText(/__b:_3,\s*~ \$/)
  })

  await test.step('the prompt comes back when the machine under vi goes down', async () => {
    await shell.run('ssh -t worker-1 vim notes', '"notes" [New]')
    await playground.command({ type: 'powerOff', machine: 'worker-1', how: 'graceful' })
    await playground.advance('1m')
    await expect(shell.screen).toContainText('__b:_3,')
    await shell.run('echo $((6 * 7))', /echo .*42/)
  })
})

test('long-running commands in the terminal @nightly', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open('/', { spec: {}, hasEditor: false })
  await page.keyboard.press('Backquote')
  const shell = new TypedShell(page)

  await test.step('a watch keeps running while machines fail', async () => {
    const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
    await shell.run('ssh master-1', 'root@master-1')
    await shell.run(`sed -i s/--etcd-servers/--etcd-waiters/ ${manifest}`)
    await shell.run('while crictl ps | grep -q apiserver; do sleep 1; done; echo gone=$((1 + 1))')
    await playground.until(shell.screen.filter({ hasText: 'gone=2' }))
    await shell.run(`sed -i s/--etcd-waiters/--etcd-servers/ ${manifest}`)
    await shell.run('until crictl ps | grep -q apiserver; do sleep 1; done; echo back=$((1 + 1))')
    await playground.until(shell.screen.filter({ hasText: 'back=2' }))
    await shell.run('exit')
    await playground.settle()

    await shell.run('kubectl get nodes -w', 'worker-3')
    const separator = page.getByRole('separator', { name: 'Height of the terminal' })
    const height = async () => (await shell.screen.boundingBox())?.height ?? 0
    const before = await height()
    await separator.press('ArrowDown')
    await expect.poll(height).toBeLessThan(before)
    await playground.act(playground.machine('worker-1'), 'Power off')
    await playground.advance('90s')
    await expect(shell.screen).toContainText('NotReady')
    await shell.focus()
    await page.keyboard.press('Control+C')
  })

  await test.step('Ctrl+C returns to the prompt, however much a program prints', async () => {
    for (const speed of ['1×', 'max']) {
      await playground.speed(speed)
      await shell.focus()
      await shell.run('yes', /(y\s*){5}/)
      await page.keyboard.press('Control+C')
      await shell.run('echo $((6 * 7))', '42')
    }
  })
})
