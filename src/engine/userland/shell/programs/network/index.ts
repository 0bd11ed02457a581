import { LazyModule } from '../../../../sim/lazy-module'
import { lazyProgram } from '../../lazy-program'
import { curl } from './curl/curl'
import { dig, host } from './dig'
import { httpd } from './httpd'
import { arp, ifconfig, ip, route } from './links'
import { nc } from './nc'
import { nslookup } from './nslookup'
import { ping } from './ping'
import { netstat, ss } from './sockets'
import { telnet, traceroute } from './telnet'
import { wget } from './wget'

const opensslModule = new LazyModule(() => import('./openssl/openssl'))

export const networkPrograms = {
  arp,
  curl,
  dig,
  host,
  ifconfig,
  ip,
  nc,
  netstat,
  nslookup,
  openssl: lazyProgram(opensslModule, ({ openssl }) => openssl),
  ping,
  ping6: ping,
  route,
  ss,
  telnet,
  httpd,
  traceroute,
  wget,
}
