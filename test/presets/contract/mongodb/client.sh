#!/bin/sh
# An application that keeps one mongosh connected to the replica set.
url="mongodb://${SERVERS:-mongo1,mongo2,mongo3}/contract?authSource=admin&replicaSet=myReplicaSet${W:+&w=$W}"
case $1 in
  write)
    exec mongosh --quiet "$url&retryWrites=false&socketTimeoutMS=2000&serverSelectionTimeoutMS=2000" --eval "
      for (let number = $2; ; number += 1) {
        try {
          db.numbers.insertOne({ _id: number });
          print('ok ' + number);
        } catch {
          print('failed ' + number);
        }
        sleep(200);
      }"
    ;;
  read) exec mongosh --quiet "$url" --eval 'db.numbers.find().forEach(({ _id }) => print(String(_id)))' ;;
esac
