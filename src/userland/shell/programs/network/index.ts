import { curl } from './curl/curl'
import { dig, host } from './dig'
import { httpd } from './httpd'
import { arp, ifconfig, ip, route } from './links'
import { nc } from './nc'
import { nslookup } from './nslookup'
import { openssl } from './openssl/openssl'
import { ping } from './ping'
import { netstat, ss } from './sockets'
import { telnet, traceroute } from './telnet'
import { wget } from './wget'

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
  openssl,
  ping,
  ping6: ping,
  route,
  ss,
  telnet,
  httpd,
  traceroute,
  wget,
}
