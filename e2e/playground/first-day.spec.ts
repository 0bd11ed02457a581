import { expect, type Page, test } from '@playwright/test'
import { presets } from '#engine/lab/spec/presets'
import { choose, minimal, Playground, waitForSave } from '../support/page'
import { TypedShell } from '../support/typed-shell'

const build = (version: number) =>
  `echo 'Version ${version}' > index.html; docker build -q -t site:${version} .`

async function expectPage(page: Page, text: string): Promise<void> {
  await expect(page.getByTestId('browser').frameLocator('iframe').getByText(text)).toBeVisible()
}

/** Builds an image, meets ErrImagePull, and loads it with the command that the page advises. */
async function deployOwnImage(shell: TypedShell, load: string): Promise<void> {
  const playground = new Playground(shell.page)
  await shell.run(`printf 'FROM nginx\\nCOPY index.html /usr/share/nginx/html' > Dockerfile`)
  await shell.run(`${build(1)}; kubectl create deploy site --image=site:1`, 'site created')
  await playground.until(shell.page.getByTestId('narrator').getByText(`${load} site:1`))
  await shell.run(`${load} site:1; kubectl create service nodeport site --tcp=80 --node-port=30080`)
  await playground.untilReady('site-', 1)
}

async function rollOut(shell: TypedShell, load: string): Promise<void> {
  await shell.run(
    `${build(2)}; ${load} site:2; kubectl set image deploy/site site=site:2`,
    'updated',
  )
  await new Playground(shell.page).advance('10s')
  await shell.page.getByRole('button', { name: 'Reload page' }).click()
  await expectPage(shell.page, 'Version 2')
}

test('a first day on minikube outlasts a stop and a reload', async ({ page }) => {
  const [playground, shell] = [new Playground(page), new TypedShell(page)]
  await playground.open('/', {
    ...minimal,
    spec: presets.find(({ id }) => id === 'minikube')?.spec,
  })
  await page.getByTestId('terminal-toggle').click()
  await shell.run('minikube start', 'Done!')
  await deployOwnImage(shell, 'minikube image load')
  await shell.run('minikube service site', 'Opening service')
  await expectPage(page, 'Version 1')
  await playground.run('minikube addons enable ingress; sleep 2')
  await playground.run('kubectl create ingress site --rule=site.test/=site:80; sleep 60')
  await shell.run('xdg-open http://site.test')
  await rollOut(shell, 'minikube image load')
  await playground.run('minikube stop; xdg-open http://site.test; sleep 10')
  await expect(page.getByTestId('browser')).toHaveAttribute('data-status', 'error')
  await playground.run('minikube start; sleep 30; xdg-open http://site.test')
  await waitForSave(page)
  await page.reload()
  await expectPage(page, 'Version 2')
})

test('a first day on kind starts in another cluster, and can be shared @nightly', async ({
  page,
  browser,
}) => {
  const [playground, shell] = [new Playground(page), new TypedShell(page)]
  const nodes = '[{extraPortMappings: [{containerPort: 30080, hostPort: 8080}]}, {role: worker}]'
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await playground.open('/', minimal)
  await playground.run(
    `echo '{kind: Cluster, apiVersion: kind.x-k8s.io/v1alpha4, nodes: ${nodes}}' > kind.yaml`,
  )
  await page.getByTestId('terminal-toggle').click()
  await shell.run('kind create cluster --config kind.yaml')
  await page.getByRole('button', { name: 'Create cluster' }).click()
  await expect(shell.screen).toContainText('--context kind-kind')
  await deployOwnImage(shell, 'kind load docker-image')
  await shell.run('sleep 1; xdg-open http://localhost:8080')
  await expectPage(page, 'Version 1')
  await rollOut(shell, 'kind load docker-image')
  await choose(page, 'share-menu', 'share')
  await page.getByRole('textbox', { name: /^A task or note/ }).press('Enter')
  await expect(page.getByTestId('notice')).toContainText('Link copied')
  const other = await browser.newPage()
  await new Playground(other).open(
    await page.evaluate(() => navigator.clipboard.readText()),
    minimal,
  )
  await other.getByTestId('shared').getByRole('button', { name: 'Open' }).click()
  await expectPage(other, 'Version 2')
  await other.close()
})
