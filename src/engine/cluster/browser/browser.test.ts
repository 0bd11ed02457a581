import { beforeAll, beforeEach, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import type { BrowserButton } from '../../lab/traffic/browser'
import { pageResourcesMax } from '../../lab/traffic/web-page'
import { seconds } from '../../sim/time'

function userOf(lab: ReturnType<typeof scenario>) {
  const loaded = () => {
    lab.until('the page has loaded', () => !lab.cluster.laptop.browser.isLoading)
    const { browser, webPage } = lab.state
    return { ...browser, ...browser?.loads.at(-1), page: webPage }
  }
  return {
    loaded,
    run(line: string) {
      const { stdout, stderr, exitCode } = workstationAt(lab).type(line)
      expect(exitCode, stderr).toBe(0)
      return stdout
    },
    open(url: string, form?: string) {
      lab.perform({ type: 'openPage', url, form })
      return loaded()
    },
    press(button: BrowserButton) {
      lab.perform({ type: 'pressBrowser', button })
      return loaded()
    },
  }
}

const lab = scenario({ masters: 1, workers: 2 })
const { run, open, press, loaded } = userOf(lab)
const site = 'http://worker-1:30080'
const config = `server {
  root /usr/share/nginx/html;
  absolute_redirect off;
  location = /loop { return 302 /loop; }
  location = /app/login { add_header Set-Cookie "id=7"; return 303 ../app/echo; }
  location = /app/logout { add_header Set-Cookie "id=; Max-Age=0"; return 307 echo; }
  location ~ echo { return 200 "$request_method $http_cookie"; }
  location = /private { add_header WWW-Authenticate Basic always; return 401 "$http_authorization"; }
}`
const write = (name: string, command: string) =>
  run(`${command} | kubectl exec -i web -- sh -c 'cat >/usr/share/nginx/html/${name}'`)

beforeAll(() => {
  lab.boot()
  run(`kubectl run web --image=nginx -l app=web; kubectl wait --for=condition=Ready pod/web`)
  run(
    `echo '${config}' | kubectl exec -i web -- sh -c 'cat >/etc/nginx/conf.d/default.conf; nginx -s reload'`,
  )
  run('kubectl create service nodeport web --tcp=80 --node-port=30080')
  lab.settle()
})
beforeEach(() => void press('close'))

it('opens a node port from minikube, and names the pod', () => {
  run('minikube service web')
  expect(loaded()).toMatchObject({ status: 200, responder: { pod: 'default/web' } })
  expect(open('ANY-WORKER:30080/a/../none#top')).toMatchObject({
    url: 'http://any-worker:30080/none',
    status: 404,
  })
  expect(press('back')).toMatchObject({ status: 200, canGoBack: false })
})

it('says why an address is out of reach', () => {
  const clusterIp = run('kubectl get svc web -o jsonpath={.spec.clusterIP}')
  expect(open(clusterIp).cause).toMatch(/inside the cluster.*node port/)
  expect(open('web').cause).toContain('resolves only inside the cluster')
  expect(open('localhost:8089').cause).toContain('Nothing listens on port 8089')
  expect(open('https://github.com').cause).toContain('real internet')
  expect(open('https://worker-1:30080').status).toBe('ERR_SSL_PROTOCOL_ERROR')
  for (const url of ['javascript:alert(1)', 'file:///etc/passwd', 'two words', 'http://'])
    expect(open(url).status).toBe('ERR_INVALID_URL')
})

it('follows redirects with forms and cookies', () => {
  expect(open(`${site}/app/login`, 'a=1').page).toMatchObject({
    url: `${site}/app/echo`,
    body: 'GET id=7',
  })
  expect(open(`${site}/apples/echo`).page?.body).toBe('GET ')
  expect(open(`${site}/app/logout`, '').page?.body).toBe('POST ')
  expect(open(`${site}/loop`).status).toBe('ERR_TOO_MANY_REDIRECTS')
})

it('sends a login only to its own server, and hides it in the address', () => {
  expect(open(`${site}/private`).needsLogin).toBe(true)
  const { url, page } = open('http://ann:p%40ss@worker-1:30080/private')
  expect([url, page?.body]).toEqual([`${site}/private`, `Basic ${btoa('ann:p@ss')}`])
  expect(open('http://worker-2:30080/private').page?.body).not.toContain('Basic')
})

it('loads styles and pictures, within the limits', () => {
  write('a.css', `echo '@import "a.css"; p { background: url( "b.svg?css" ) }'`)
  write('b.svg', `echo '<svg/>'`)
  write(
    'page.html',
    `echo '<LINK href=a.css rel=stylesheet><img alt="a b" src="./b.svg"><!-- <img src=b.svg?no> -->'`,
  )
  const paths = open(`${site}/page.html`).page?.resources.map(({ url }) => url.slice(site.length))
  expect(paths).toEqual(['/a.css', '/b.svg', '/b.svg?css'])
  write('many.html', `seq 1000 | sed 's/.*/<img src=b.svg?&>/'`)
  const many = open(`${site}/many.html`)
  expect([many.isIncomplete, many.page?.resources.length]).toEqual([true, pageResourcesMax])
  write('huge.html', 'head -c 3000000 /dev/zero')
  expect(open(`${site}/huge.html`)).toMatchObject({ status: 'ERR_FILE_TOO_BIG', page: undefined })
})

it('names the pod behind kubectl proxy', () => {
  run('kubectl proxy & sleep 1')
  const { status, responder } = open('localhost:8001/api/v1/namespaces/default/pods/web/proxy/')
  expect([status, responder?.pod]).toEqual([200, 'default/web'])
})

it('keeps reloading once a second, until it is closed', () => {
  const countLoads = () => Number(run('kubectl logs web | grep -c /?counted'))
  const { page } = open(`${site}/?counted`)
  press('keepReloading')
  lab.advance(seconds(30.5))
  expect(loaded().page).toBe(page)
  press('close')
  lab.advance(seconds(30))
  expect([countLoads(), lab.state.browser]).toEqual([32, undefined])
})

it('reaches an exam machine as localhost', () => {
  const exam = scenario({ exam: true, masters: 1, workers: 1 })
  const user = userOf(exam)
  exam.boot()
  user.run('kubectl create deploy web --image=nginx; kubectl rollout status deploy/web')
  user.run('kubectl port-forward deploy/web 8080:80 & sleep 1; xdg-open http://localhost:8080')
  expect(user.loaded()).toMatchObject({ status: 200, responder: { workload: 'web', revision: 1 } })
  exam.perform({ type: 'powerOff', machine: 'controlplane', how: 'abrupt' })
  expect(user.press('reload').status).toBe('ERR_CONNECTION_REFUSED')
})

it("names the host that a server couldn't resolve, and not its own", () => {
  const calling = scenario({ masters: 1, workers: 1, calls: true })
  const user = userOf(calling)
  calling.boot()
  user.run('kubectl run blog --image=wordpress:6.8 -l app=blog --env=WORDPRESS_DB_USER=me')
  user.run('kubectl create service nodeport blog --tcp=80 --node-port=30080')
  calling.settle()
  expect(user.open(site)).toMatchObject({ status: 500, cause: expect.stringContaining('mysql') })
})
