import { nextVisit, visitorChoiceStore } from '../../commands/visitors'
import { viewsOf } from '../../kinds/cluster/views'
import { visitorsOf } from '../../kinds/traffic/visitors'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { edgePortNameOf } from './edge-port-names'

/** Derives where outside visitors enter, such as `node port 30080`, and the Services or Ingresses behind that. */
export const edgePortsInUseOf = perSession((session) => {
  const { lab, cluster } = session
  const [visitors, { entryPoints }] = [visitorsOf(session), viewsOf(session)]
  const urls = derive([lab, visitors, visitorChoiceStore(session)], () => {
    const streams = lab.get()?.traffic ?? []
    const visits = streams[0] ? streams : [nextVisit(session)]
    return visits.flatMap((visit) => (visit?.from === 'internet' ? visit.url : []))
  })
  return derive([urls, visitors, cluster.services, entryPoints], () => {
    const tables = {
      services: cluster.services.all(),
      entryPoints: [...entryPoints.get().values()],
    }
    const names = [...new Set(urls.get().flatMap((url) => edgePortNameOf(url, tables) ?? []))]
    const entrances = visitors
      .get()
      ?.entrances.filter(({ from }) => from === 'internet')
      .filter(({ urls: [url = ''] }) => names.includes(edgePortNameOf(url, tables) ?? ''))
    return { names, entrances: entrances?.map(({ key }) => key) ?? [] }
  })
})
