// What the three GUIs ask of the test's server. Each shows the page that its URL's path names.
export const path = location.pathname.split('/').at(-1)
export const data = await (await fetch('/api/data')).json()
export const roles = ['Viewer', 'Operator', 'Operator (remote)']
export const hosts = Array.from({ length: 120 }, (_, index) => `host-${index + 1}`)

export async function nodesOn(page) {
  return (await fetch(`/api/nodes?page=${page}`)).json()
}

export async function send(action) {
  await (await fetch('/api/action', { method: 'POST', body: JSON.stringify(action) })).text()
  document.querySelector('#result').textContent = 'Done'
}
