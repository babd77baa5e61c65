// Signals the scenario thread from the runner, and repeats the signal until the thread is listening and confirms it.

const everyMs = 50

export function tell(channelName: string): void {
  const channel = new BroadcastChannel(channelName)
  const telling = setInterval(() => channel.postMessage('now'), everyMs)
  channel.onmessage = () => clearInterval(telling)
}

export function told(channelName: string): Promise<void> {
  const channel = new BroadcastChannel(channelName)
  return new Promise(resolve => {
    channel.onmessage = () => {
      channel.postMessage('heard')
      channel.close()
      resolve()
    }
  })
}
