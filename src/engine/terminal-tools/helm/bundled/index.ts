// The files of the charts in this directory. An archive has its templates in the order listed here.
import databaseChart from './database/Chart.yaml?raw'
import databaseHelpers from './database/templates/_helpers.tpl?raw'
import databaseNotes from './database/templates/NOTES.txt?raw'
import databaseSecret from './database/templates/secret.yaml?raw'
import databaseService from './database/templates/service.yaml?raw'
import databaseStatefulset from './database/templates/statefulset.yaml?raw'
import databaseValues from './database/values.yaml?raw'
import flannelChart from './flannel/Chart.yaml?raw'
import flannelConfigmap from './flannel/templates/configmap.yaml?raw'
import flannelDaemonset from './flannel/templates/daemonset.yaml?raw'
import flannelRbac from './flannel/templates/rbac.yaml?raw'
import flannelValues from './flannel/values.yaml?raw'
import scaffoldHelmignore from './scaffold/.helmignore?raw'
import scaffoldChart from './scaffold/Chart.yaml?raw'
import scaffoldHelpers from './scaffold/templates/_helpers.tpl?raw'
import scaffoldDeployment from './scaffold/templates/deployment.yaml?raw'
import scaffoldHpa from './scaffold/templates/hpa.yaml?raw'
import scaffoldHttproute from './scaffold/templates/httproute.yaml?raw'
import scaffoldIngress from './scaffold/templates/ingress.yaml?raw'
import scaffoldNotes from './scaffold/templates/NOTES.txt?raw'
import scaffoldService from './scaffold/templates/service.yaml?raw'
import scaffoldServiceaccount from './scaffold/templates/serviceaccount.yaml?raw'
import scaffoldTestsTestConnection from './scaffold/templates/tests/test-connection.yaml?raw'
import scaffoldValues from './scaffold/values.yaml?raw'
import shopChart from './shop/Chart.yaml?raw'
import shopNotes from './shop/templates/NOTES.txt?raw'
import shopValues from './shop/values.yaml?raw'
import webChart from './web/Chart.yaml?raw'
import webHelpers from './web/templates/_helpers.tpl?raw'
import webConfigmap from './web/templates/configmap.yaml?raw'
import webDeployment from './web/templates/deployment.yaml?raw'
import webNotes from './web/templates/NOTES.txt?raw'
import webService from './web/templates/service.yaml?raw'
import webTestsPage from './web/templates/tests/page.yaml?raw'
import webValues from './web/values.yaml?raw'

/** The files of a chart in ASCII, by their paths in the chart. */
export type BundledChart = { readonly [path: string]: string }

export const database: BundledChart = {
  'Chart.yaml': databaseChart,
  'values.yaml': databaseValues,
  'templates/_helpers.tpl': databaseHelpers,
  'templates/secret.yaml': databaseSecret,
  'templates/service.yaml': databaseService,
  'templates/statefulset.yaml': databaseStatefulset,
  'templates/NOTES.txt': databaseNotes,
}

export const flannel: BundledChart = {
  'Chart.yaml': flannelChart,
  'values.yaml': flannelValues,
  'templates/rbac.yaml': flannelRbac,
  'templates/configmap.yaml': flannelConfigmap,
  'templates/daemonset.yaml': flannelDaemonset,
}

/**
 * The chart of `helm create`, which replaces `<CHARTNAME>`. Tutorials rely on Helm's file names,
 * values, named templates and rendered objects, so those are the same.
 */
export const scaffold: BundledChart = {
  'Chart.yaml': scaffoldChart,
  'values.yaml': scaffoldValues,
  '.helmignore': scaffoldHelmignore,
  'templates/_helpers.tpl': scaffoldHelpers,
  'templates/deployment.yaml': scaffoldDeployment,
  'templates/service.yaml': scaffoldService,
  'templates/serviceaccount.yaml': scaffoldServiceaccount,
  'templates/hpa.yaml': scaffoldHpa,
  'templates/ingress.yaml': scaffoldIngress,
  'templates/httproute.yaml': scaffoldHttproute,
  'templates/tests/test-connection.yaml': scaffoldTestsTestConnection,
  'templates/NOTES.txt': scaffoldNotes,
}

export const shop: BundledChart = {
  'Chart.yaml': shopChart,
  'values.yaml': shopValues,
  'templates/NOTES.txt': shopNotes,
}

export const web: BundledChart = {
  'Chart.yaml': webChart,
  'values.yaml': webValues,
  'templates/_helpers.tpl': webHelpers,
  'templates/configmap.yaml': webConfigmap,
  'templates/deployment.yaml': webDeployment,
  'templates/service.yaml': webService,
  'templates/tests/page.yaml': webTestsPage,
  'templates/NOTES.txt': webNotes,
}
