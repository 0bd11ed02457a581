import { expect, type Page, test } from '@playwright/test'
import { minimal, Playground } from '../support/page'

const site = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      volumes: [{name: site, configMap: {name: site}}]
      containers:
        - {name: nginx, image: nginx, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}
`

function browserOf(page: Page) {
  const panel = page.getByTestId('browser')
  return {
    panel,
    content: panel.frameLocator('iframe'),
    marks: (text: string) => page.getByTestId('browser-strip').getByText(text, { exact: true }),
    expectStatus: (status: string) => expect(panel).toHaveAttribute('data-status', status),
    async go(address: string) {
      await panel.getByRole('textbox', { name: 'Address' }).fill(address)
      await page.keyboard.press('Enter')
    },
  }
}

test('a page follows its ConfigMap, a rollout and a dead worker', async ({ page }) => {
  const playground = new Playground(page)
  const { panel, content, marks, expectStatus } = browserOf(page)
  await playground.open('/', minimal)
  await playground.run(`kubectl create configmap site --from-literal=index.html='<h1>Hello</h1>'`)
  await playground.run(`echo '${site}' | kubectl apply -f -`)
  await playground.run('kubectl expose deploy web --port=80 --type=NodePort')
  await playground.settle()
  await playground.act(playground.service('web'), 'Open in browser')
  await expect(content.getByRole('heading')).toHaveText('Hello')
  await expect(panel).toBeFocused()
  await panel.getByText('Keep reloading').click()

  await playground.run(
    `kubectl patch configmap site -p '{"data":{"index.html":"<h1>Edited</h1>"}}'`,
  )
  await playground.advance('2m')
  await expect(content.getByRole('heading')).toHaveText('Edited')

  await playground.command({ type: 'powerOff', machine: 'worker-2', how: 'abrupt' })
  await playground.advance('35s')
  await expect(marks('×')).not.toHaveCount(0)
  await playground.advance('1m')
  const suffix = (await panel.getAttribute('data-pod'))!.slice(-5, -3)
  await expect(marks(suffix)).toHaveCount(20)
  await expect(page.getByTestId('browser-failures')).toHaveText(/\d+ failed/)

  await playground.run(
    'kubectl set env deploy/web A=1; sleep 0.2; kubectl rollout pause deploy/web',
  )
  await playground.advance('1m')
  await expect(marks('2')).not.toHaveCount(0)
  await expect(marks('1')).not.toHaveCount(0)

  await page.reload()
  await expectStatus('200')
  await panel.getByRole('button', { name: 'Close browser' }).click()
  await expect(panel).toHaveCount(0)
})

test('a port-forward stays with its pod, and an Ingress reports its errors @nightly', async ({
  page,
}) => {
  const playground = new Playground(page)
  const { panel, content, go, expectStatus } = browserOf(page)
  await playground.open('/', {
    hasEditor: false,
    spec: { masters: 1, workers: 2, ingress: true, provider: 'metallb' },
  })
  await playground.run('kubectl create deploy web --image=nginx --replicas=3')
  await playground.run('kubectl expose deploy web --port=80')
  await playground.settle()
  await playground.act(playground.service('web'), 'Open in browser')
  await expectStatus('200')
  await expect(page.getByTestId('terminal-screen')).toContainText('port-forward service/web')
  const pod = await panel.getAttribute('data-pod')
  await expect(page.getByTestId('forward-wire')).toHaveAttribute('data-pod', `default/${pod}`)
  await panel.getByText('Keep reloading').click()
  await playground.advance('20s')
  await playground.run(
    `test $(kubectl logs ${pod} | grep -c Mozilla) -gt 20 && kubectl delete pod ${pod}`,
  )
  await playground.advance('5s')
  await expect(panel).toContainText('ended with its pod')
  await expect(page.getByTestId('narrator')).toContainText('Your port-forward ended with its pod.')
  await expect(page.getByTestId('forward-wire')).toHaveCount(0)
  await expect(page.getByTestId('visitors')).toContainText('Load failed')
  await expect(page.getByTestId('terminal-screen')).toContainText('lost connection to pod')

  await playground.run('kubectl create ingress shop --class=nginx --rule=shop.test/=web:80')
  await playground.advance('1m')
  await go('shop.test/cart')
  await expectStatus('404')
  await go('https://shop.test')
  await expect(panel).toContainText('Kubernetes Ingress Controller Fake Certificate')
  await panel.getByRole('button', { name: 'Continue anyway' }).click()
  await expect(content.getByRole('heading')).toHaveText('Welcome to nginx!')
  await playground.run('kubectl scale deploy web --replicas=0')
  await playground.advance('10s')
  await expectStatus('503')
  await expect(panel).toContainText('Service web has no ready endpoints')
})
