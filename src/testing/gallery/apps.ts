import { expect } from 'vitest'
import { seconds } from '../../sim/time'
import type { ExampleChecks } from './example-checks'

export const apps: ExampleChecks = {
  async cinema(learner) {
    const status = () => learner.fetch('http://web.default:8080/').status
    const stop = async (name: string) => {
      await learner.editManifest(`${name}\nspec:\n  replicas: 1`, `${name}\nspec:\n  replicas: 0`)
      learner.until(`${name} is gone`, () => learner.pods(name).length === 0)
    }
    learner.until('the visits succeed', () => status() === 200, seconds(90))
    for (const name of ['traces', 'mailer']) await stop(name)
    expect(status()).toBe(200)
    await stop('db')
    expect(status()).toBe(500)
  },

  wordpress(learner) {
    learner.waitForEndpoints('wordpress', 2)
    expect(learner.fetch('http://wordpress.default/')).toMatchObject({
      status: 500,
      body: expect.stringContaining('Error establishing a database connection'),
    })
    const status = () => learner.fetch('http://wordpress.default/').status
    learner.until('WordPress reaches MySQL', () => status() === 302, seconds(40))
    expect(learner.log(learner.pods('mysql')[0]!)).toContain('ready for connections')
    expect(learner.fetchBody('http://wordpress.default/wp-admin/install.php')).toContain(
      '<h1>Welcome</h1>',
    )
    const install = "curl -s 'localhost/wp-admin/install.php?step=2&weblog_title=Tea'"
    expect(learner.outputOf(learner.pods('wordpress')[0]!, install)).toContain('Success!')
    learner.deletePod(learner.pods('mysql')[0]!)
    learner.until('the site fails', () => status() === 500)
    learner.until('the site is back', () => status() === 200)
    expect(learner.fetchBody('http://wordpress.default/')).toContain('<h1>Tea</h1>')
  },

  guestbook(learner) {
    learner.waitForReady('redis-leader')
    learner.waitForReady('redis-follower', 2)
    const [one, two, three] = learner.waitForReady('frontend', 3)
    learner.waitForEndpoints('frontend', 3)
    const curl = (query: string) => `curl -s 'localhost/guestbook.php?${query}'`
    expect(learner.outputOf(one!, curl('cmd=set&value=hi'))).toBe('{"message": "Updated"}')
    for (const pod of [one, two, three]) {
      expect(learner.outputOf(pod!, curl('cmd=get'))).toBe('{"data": "hi"}')
    }
    expect(learner.fetchBody('http://frontend.default/')).toContain('<title>Guestbook</title>')
  },

  'mongo-express'(learner) {
    learner.waitForEndpoints('mongo-express')
    learner.until('mongo-express listens', () =>
      learner.log(learner.pods('mongo-express')[0]!).includes('server listening'),
    )
    const page = () => learner.fetchBody('http://mongo-express.default:8081/')
    expect(page()).toContain('admin</a></li>')
    const login = 'mongosh -u admin -p change-me --quiet shop --eval'
    learner.outputOf(learner.pods('mongodb')[0]!, `${login} 'db.orders.insertOne({ tea: 2 })'`)
    expect(page()).toContain('shop</a></li>')
  },

  proxy(learner) {
    const backends = learner.waitForEndpoints('backend', 3)
    learner.waitForEndpoints('shopfront')
    const pages = Array.from({ length: 30 }, () => learner.fetchBody('http://shopfront.default/'))
    const names = pages.map((page) => /^Hostname: (.+)$/m.exec(page)?.[1])
    expect([...new Set(names)].toSorted()).toEqual(backends.toSorted())
    expect(learner.log(learner.pods('shopfront')[0]!)).toContain('"GET / HTTP/1.1" 200')
  },

  'redis-config'(learner) {
    const [pod] = learner.waitForReady('small-cache')
    expect(learner.outputOf(pod!, 'redis-cli config get maxmemory')).toBe('maxmemory\n2097152\n')
  },

  'postgres-init'(learner) {
    const [pod] = learner.waitForReady('library')
    const table = ' id | title \n----+-------\n  1 | Dune\n  2 | Emma\n(2 rows)\n\n'
    expect(learner.outputOf(pod!, 'psql -U postgres -c "SELECT * FROM books"')).toBe(table)
  },
}
