// The loadable modules of the simulated kernel, like `modules.dep`.

/** The modules that a node is configured to load at boot. */
export const nodeModules = ['overlay', 'br_netfilter']

const dependingOn = (dependencies: readonly string[], names: string) =>
  names.split(' ').map((name) => [name, dependencies] as const)

const modules = new Map([
  ...dependingOn([], 'bridge dccp dummy ip_set ip_tables ipip nf_conntrack nf_tables sctp tun'),
  ...dependingOn([], 'dm_crypt iscsi_tcp loop nbd nfs nfsd overlay rbd veth vxlan wireguard'),
  ...dependingOn(['bridge'], 'br_netfilter'),
  ...dependingOn(['nf_conntrack'], 'ip_vs nf_nat'),
  ...dependingOn(['ip_vs'], 'ip_vs_dh ip_vs_lc ip_vs_mh ip_vs_rr ip_vs_sh ip_vs_wlc ip_vs_wrr'),
])

/** Undefined if there is no such module. */
export const dependenciesOf = (name: string): readonly string[] | undefined => modules.get(name)

/** Linux treats `-` and `_` in a module's name alike. */
export const moduleName = (name: string): string => name.replaceAll('-', '_')
