dsdesign: 1
system: {name: Courts, stage: greenfield}
team: {engineers: 3, operators: 0}
requirements: {availability: 99.9%, data_loss: none, survive: zone}
topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
uses:
  games:
    {blueprint: booking, inventory: time, noun: game, rate: 10/s, per_day: 5000, cancel_before: never, can_move: true,
     customer_limit: 2, waitlist_offer: 30m}
