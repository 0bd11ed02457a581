import { expect } from 'vitest'
import { seconds } from '../../sim/time'
import type { Promises } from './promise'

export const apps: Promises = {
  wordpress(me) {
    me.served('wordpress', 2)
    expect(me.fetch('http://wordpress.default/')).toMatchObject({
      status: 500,
      body: expect.stringContaining('Error establishing a database connection'),
    })
    const status = () => me.fetch('http://wordpress.default/').status
    me.until('WordPress reaches MySQL', () => status() === 302, seconds(20))
    expect(me.log(me.pods('mysql')[0]!)).toContain('ready for connections')
    expect(me.page('http://wordpress.default/wp-admin/install.php')).toContain('<h1>Welcome</h1>')
  },

  guestbook(me) {
    me.ready('redis-leader')
    me.ready('redis-follower', 2)
    const [one, two, three] = me.ready('frontend', 3)
    me.served('frontend', 3)
    const ask = (words: string) => `curl -s 'localhost/guestbook.php?${words}'`
    expect(me.print(one!, ask('cmd=set&value=hi'))).toBe('{"message": "Updated"}')
    for (const pod of [one, two, three]) {
      expect(me.print(pod!, ask('cmd=get'))).toBe('{"data": "hi"}')
    }
    expect(me.page('http://frontend.default/')).toContain('<title>Guestbook</title>')
  },

  'mongo-express'(me) {
    me.served('mongo-express')
    me.until('mongo-express listens', () =>
      me.log(me.pods('mongo-express')[0]!).includes('server listening'),
    )
    const page = () => me.page('http://mongo-express.default:8081/')
    expect(page()).toContain('admin</a></li>')
    const login = 'mongosh -u admin -p change-me --quiet shop --eval'
    me.print(me.pods('mongodb')[0]!, `${login} 'db.orders.insertOne({ tea: 2 })'`)
    expect(page()).toContain('shop</a></li>')
  },

  proxy(me) {
    const backends = me.served('backend', 3)
    me.served('shopfront')
    const pages = Array.from({ length: 30 }, () => me.page('http://shopfront.default/'))
    const names = pages.map((page) => /^Hostname: (.+)$/m.exec(page)?.[1])
    expect([...new Set(names)].toSorted()).toEqual(backends.toSorted())
    expect(me.log(me.pods('shopfront')[0]!)).toContain('"GET / HTTP/1.1" 200')
  },

  'redis-config'(me) {
    const [pod] = me.ready('small-cache')
    expect(me.print(pod!, 'redis-cli config get maxmemory')).toBe('maxmemory\n2097152\n')
  },

  'postgres-init'(me) {
    const [pod] = me.ready('library')
    const table = ' id | title \n----+-------\n  1 | Dune\n  2 | Emma\n(2 rows)\n\n'
    expect(me.print(pod!, 'psql -U postgres -c "SELECT * FROM books"')).toBe(table)
  },
}
